// Single files out of a ZIP archive, such as an XLSX workbook.
import { Inflate } from 'fflate';
import { say } from '../text.js';

/** The bytes of a file in the archive, unpacked while they are read. Null if there is no such file. */
export type Archive = (name: string) => Promise<ReadableStream<Uint8Array<ArrayBuffer>> | null>;

const endMark = 0x06054b50;
const endLeast = 22;

export const damaged = (): Error =>
  new Error(
    say(
      '文件已损坏，或不是 XLSX 工作簿。请另存为 XLSX 或 CSV。',
      'The file is damaged, or is not an XLSX workbook. Save it again as XLSX or CSV.',
    ),
  );

/** Throws if deflated bytes are damaged or incomplete. */
async function* piecesOf(
  packed: Blob,
  isDeflated: boolean,
): AsyncGenerator<Uint8Array<ArrayBuffer>, undefined> {
  const reader = packed.stream().getReader();
  const inflated: Uint8Array<ArrayBuffer>[] = [];
  const inflater = new Inflate((bytes) => void inflated.push(bytes));
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    if (!isDeflated) yield piece.value;
    // A push inflates all of its bytes at once, so it gets few.
    for (let i = 0; isDeflated && i < piece.value.length; i += 4096) {
      inflater.push(piece.value.subarray(i, i + 4096));
      yield* inflated.splice(0);
    }
  }
  if (isDeflated) inflater.push(new Uint8Array(), true);
  yield* inflated;
}

/** Throws if the directory announces more than `unpackedMax` bytes. A stream fails when it exceeds its announced size. */
export async function openArchive(file: Blob, unpackedMax: number): Promise<Archive> {
  const viewOf = async (from: number, size: number): Promise<DataView> =>
    new DataView(await file.slice(from, from + size).arrayBuffer());
  const tail = await viewOf(Math.max(0, file.size - endLeast - 0xffff), file.size);
  let at = tail.byteLength - endLeast;
  while (at >= 0 && tail.getUint32(at, true) !== endMark) at -= 1;
  if (at < 0) throw damaged();
  const list = await viewOf(tail.getUint32(at + 16, true), tail.getUint32(at + 12, true));
  const entries = new Map<string, number>();
  for (let n = 0, unpacked = 0; n + 46 <= list.byteLength;) {
    const length = list.getUint16(n + 28, true);
    entries.set(
      new TextDecoder().decode(list.buffer.slice(n + 46, n + 46 + length) as ArrayBuffer),
      n,
    );
    unpacked += list.getUint32(n + 24, true);
    if (unpacked > unpackedMax)
      throw new Error(
        say(
          `工作簿解压后超过 ${unpackedMax / 1e6} MB，请分成几个文件。`,
          `The workbook unpacks to more than ${unpackedMax / 1e6} MB: split it into several files.`,
        ),
      );
    n += 46 + length + list.getUint16(n + 30, true) + list.getUint16(n + 32, true);
  }
  return async (name) => {
    const n = entries.get(name);
    if (n === undefined) return null;
    const [offset, packed] = [list.getUint32(n + 42, true), list.getUint32(n + 20, true)];
    const head = await viewOf(offset, 30);
    if (head.byteLength < 30) throw damaged();
    const begin = offset + 30 + head.getUint16(26, true) + head.getUint16(28, true);
    const pieces = piecesOf(file.slice(begin, begin + packed), list.getUint16(n + 10, true) !== 0);
    let left = list.getUint32(n + 24, true);
    return new ReadableStream({
      async pull(out) {
        const piece = await pieces.next().catch(() => null);
        left -= piece?.value?.length ?? 0;
        if (!piece || left < 0) throw damaged();
        return piece.done ? out.close() : out.enqueue(piece.value);
      },
    });
  };
}
