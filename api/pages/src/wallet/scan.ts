// Takes the code that a new phone shows: with the camera, from a photo, or as text.
import { Camera } from '../parts/camera.js';
import { readPhoto } from '../parts/code.js';
import { fieldsOf } from '../parts/work.js';
import { say } from '../text.js';
import { type View, html, useState } from '../view.js';

const isJoin = (text: string): boolean =>
  /^([0-9a-f]{32}\.){2}\d+\.[\w+/=]+\.[\w+/=]+(\..{0,60})?$/.test(text);

export function ScanJoin({
  take,
  isBusy,
}: {
  take: (text: string) => void;
  isBusy: boolean;
}): View {
  const [isOpen, setOpen] = useState(false);
  const [hint, setHint] = useState('');
  const found = (text: string | null): void => {
    const isRight = text !== null && isJoin(text);
    setOpen(false);
    setHint(
      isRight ? '' : say('这不是新手机显示的码。', 'This is not the code that a new phone shows.'),
    );
    if (isRight) take(text);
  };
  const fail = (): void => {
    setOpen(false);
    setHint(say('没有可用的相机，请改用照片。', 'There is no camera here. Use a photo instead.'));
  };
  const readFile = async (event: Event): Promise<void> => {
    const input = event.currentTarget as HTMLInputElement;
    const [file] = input.files ?? [];
    if (file) found(await readPhoto(file));
    input.value = '';
  };
  const paste = (event: SubmitEvent): void => found(fieldsOf(event)('code'));
  return html`<div>
    <p class="buttons">
      <button type="button" onClick=${() => setOpen(!isOpen)}>
        ${isOpen ? say('关闭相机', 'Close the camera') : say('用相机扫描', 'Scan with the camera')}
      </button>
      <label class="button quiet">
        ${say('选择照片', 'Choose a photo')}
        <input class="unseen" type="file" accept="image/*" onChange=${readFile} />
      </label>
    </p>
    ${isOpen && html`<${Camera} take=${found} fail=${fail} accepts=${isJoin} />`}
    <form class="fields" onSubmit=${paste}>
      <label>
        ${say('或粘贴码中的文字', 'Or paste the text of the code')}
        <input name="code" required autocomplete="off" spellcheck=${false} />
      </label>
      <button class="quiet" disabled=${isBusy}>${say('添加', 'Add the phone')}</button>
    </form>
    <p class="fault" role="alert">${hint}</p>
  </div>`;
}
