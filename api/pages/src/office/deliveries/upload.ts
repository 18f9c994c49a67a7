// Uploads a file in parts. The gateway reads it and holds it, so nothing counts before a preview.
import type { Refused } from '../../node.js';
import { digestOf } from '../../parts/files.js';
import { say } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import { post, randomHex, send } from '../api.js';
import type { Delivery } from './words.js';
import { Failure } from '../parts.js';

export interface Receipt {
  upload: string;
  data: (Delivery & { repeated: boolean })[];
  detail: string | null;
  detail_zh: string | null;
}

const partBytes = 1 << 20;
const failuresMax = 5;

/**
 * Retries a request that gets no response, or finds the upload busy: reading a large file can outlast a proxy's
 * timeout. This is safe because sending a part and finishing an upload are both idempotent.
 */
async function withRetries<T>(request: () => Promise<T>): Promise<T> {
  for (let failures = 0; ; await new Promise((resolve) => setTimeout(resolve, 2000))) {
    try {
      return await request();
    } catch (error) {
      const code = (error as Partial<Refused>).problem?.code;
      if (code === 'no_answer') failures += 1;
      else if (code !== 'upload_busy') throw error;
      if (failures === failuresMax) throw error;
    }
  }
}

async function upload(
  file: File,
  scene: string | undefined,
  onProgress: (sent: number) => void,
): Promise<Receipt> {
  if (!file.size) throw new Error(say('这个文件是空的。', 'This file is empty.'));
  const id = randomHex(16);
  const path = `v1/uploads/${id}`;
  try {
    for (let at = 0; at < file.size; at += partBytes) {
      onProgress(at / file.size);
      await withRetries(() => send('PUT', `${path}?offset=${at}`, file.slice(at, at + partBytes)));
    }
    onProgress(1);
    const body = { name: file.name, sha256: await digestOf(file), hold: true, scene };
    return { ...(await withRetries(() => post<Receipt>(path, body))), upload: id };
  } catch (error) {
    await post(`${path}/discard`).catch(() => null); // only 16 uploads may be unfinished
    throw error;
  }
}

/** A place to drop a file on, with a button that chooses one. */
export function FileDrop({
  title,
  hint,
  isBusy = false,
  take,
}: {
  title: string;
  hint: View;
  isBusy?: boolean;
  take: (file: File) => void;
}): View {
  const [hasManyFiles, setHasManyFiles] = useState(false);
  const offer = (files: FileList | null | undefined): void => {
    setHasManyFiles((files?.length ?? 0) > 1);
    if (files?.length === 1 && files[0] && !isBusy) take(files[0]);
  };
  const drop = (event: DragEvent): void => {
    event.preventDefault();
    offer(event.dataTransfer?.files);
  };
  const choose = (event: Event): void => {
    const input = event.currentTarget as HTMLInputElement;
    offer(input.files);
    input.value = '';
  };
  return html`<div
    class="drop ${isBusy ? 'waiting' : ''}"
    onDrop=${drop}
    onDragOver=${(event: Event) => event.preventDefault()}
  >
    <div>
      <b>${title}</b>
      <small role="status">
        ${hasManyFiles ? say('请一次只放一个文件。', 'Drop one file at a time.') : hint}
      </small>
    </div>
    <label class="button">
      ${say('选择文件', 'Choose a file')}
      <input class="unseen" type="file" disabled=${isBusy} onChange=${choose} />
    </label>
  </div>`;
}

export function Upload({
  title,
  hint,
  scene,
  done,
}: {
  title: string;
  hint: string;
  scene?: string;
  done: (receipt: Receipt) => void;
}): View {
  const [sent, setSent] = useState<number | null>(null);
  const [error, setError] = useState<unknown>(null);
  const take = (file: File): void => {
    setError(null);
    void upload(file, scene, setSent)
      .then(done, setError)
      .finally(() => setSent(null));
  };
  const step =
    sent === 1
      ? say('正在读取，大文件需要几分钟…', 'Reading. A large file takes minutes…')
      : say('正在上传…', 'Uploading…');
  const progress = html`<progress aria-label=${step} value=${sent}></progress> ${step}`;
  return html`
    <${FileDrop}
      title=${title}
      hint=${sent === null ? hint : progress}
      isBusy=${sent !== null}
      take=${take}
    />
    ${error && html`<${Failure} error=${error} />`}
  `;
}
