// The one place where the bytes of a person's file become text, like node/characters/encoding.h.
import { say } from '../text.js';

type Bytes = Uint8Array<ArrayBuffer>;

const sampleBytes = 1 << 16;
/** No encoding uses these bytes inside a character. */
const cellEnds = new Set(new TextEncoder().encode('\n\r\t,;"'));
/** What spreadsheets save in mainland China, in Hong Kong and Taiwan, and in the West. */
const legacyEncodings = ['gb18030', 'big5', 'windows-1252'];

async function* chunksOf(bytes: ReadableStream<Bytes>): AsyncGenerator<Bytes> {
  const reader = bytes.getReader();
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) yield piece.value;
}

/** Bytes without a meaning become U+FFFD. */
export async function* textsOf(
  bytes: ReadableStream<Bytes>,
  encoding: string,
): AsyncGenerator<string> {
  const decoder = new TextDecoder(encoding);
  for await (const chunk of chunksOf(bytes)) yield decoder.decode(chunk, { stream: true });
  yield decoder.decode();
}

async function isUtf8(file: Blob): Promise<boolean> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  try {
    for await (const chunk of chunksOf(file.stream())) decoder.decode(chunk, { stream: true });
    decoder.decode();
    return true;
  } catch {
    return false;
  }
}

/** The cells with bytes beyond ASCII, because only they tell encodings apart. The first can be in the last row. */
async function sampleOf(file: Blob): Promise<Bytes> {
  const sample: number[] = [];
  let [kept, isTelling] = [0, false];
  for await (const chunk of chunksOf(file.stream()))
    for (const byte of chunk) {
      sample.push(byte);
      isTelling ||= byte >= 0x80;
      if (!cellEnds.has(byte)) continue;
      if (isTelling) kept = sample.length;
      [sample.length, isTelling] = [kept, false];
      if (kept >= sampleBytes) return Uint8Array.from(sample);
    }
  return Uint8Array.from(sample);
}

async function detected(sample: Bytes, detectEncodings: string[]): Promise<string | undefined> {
  const { detect } = await import('jschardet'); // a megabyte, which UTF-8 does not need
  return detect(sample, { detectEncodings }).encoding?.toLowerCase();
}

/** As where a program has cut a text: most cells are still Chinese in UTF-8. */
function isDamagedUtf8(sample: Bytes): boolean {
  const cells = new TextDecoder().decode(sample).match(/[^\n\r\t,;"]+/g) ?? [];
  const intact = cells.filter((cell) => /[\u4e00-\u9fff]/.test(cell) && !cell.includes('\ufffd'));
  return 2 * intact.length > cells.length;
}

/** Whether the sample fits a Chinese encoding other than the detected one: UTF-8 with damage, or everyday GB18030. */
function hasRival(sample: Bytes, name: string): boolean {
  const bytes = Array.from(sample, (byte) => String.fromCharCode(byte)).join('');
  if (/^(\xef\xbb\xbf|[^\x80-\xff]*([\xe4-\xe9][\x80-\xbf]{2}){2})/.test(bytes)) return true;
  return name !== 'gb18030' && !/[\x80-\xff]/.test(bytes.replace(/[\xa1-\xf7][\xa1-\xfe]/g, ''));
}

/** The file's encoding, for a TextDecoder. Unicode shows itself, and otherwise `stated` wins. Throws if it is unclear. */
export async function encodingOf(file: Blob, stated?: string): Promise<string> {
  const start = new Uint8Array(await file.slice(0, 4096).arrayBuffer());
  if (start[0] === 0xff && start[1] === 0xfe) return 'utf-16le';
  if (start[0] === 0xfe && start[1] === 0xff) return 'utf-16be';
  const wide = start.includes(0) && (await detected(start, ['utf-16-le', 'utf-16-be']));
  if (wide) return wide.replace(/-(?=.e$)/, '');
  if (await isUtf8(file)) return 'utf-8';
  const sample = await sampleOf(file);
  if (isDamagedUtf8(sample)) return 'utf-8';
  if (stated) return stated;
  const name = await detected(sample, legacyEncodings);
  if (name && !hasRival(sample, name)) return name;
  throw new Error(
    say(
      '无法确定文件的编码。请另存为“CSV UTF-8”或 XLSX。',
      'The encoding of the file is unclear. Save it as “CSV UTF-8” or XLSX.',
    ),
  );
}
