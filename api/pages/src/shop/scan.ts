// Takes the customer's code: from the camera, from a photo, or as typed text.
import { readPhoto } from '../parts/code.js';
import { Camera } from '../parts/camera.js';
import { say } from '../text.js';
import { type View, html, useState } from '../view.js';
import { readShown } from './pickup.js';

interface Scanning {
  take: (text: string, isFromCamera?: boolean) => void;
  /** The camera looks for the next code at once. */
  isCamera: boolean;
}

export function Scan({ take, isCamera }: Scanning): View {
  const [isOpen, setOpen] = useState(isCamera);
  const [hint, setHint] = useState('');
  const read = (text: string | null): void => {
    if (text !== null) take(text);
    else
      setHint(
        say('未识别到二维码，请靠近后重拍。', 'No QR code found. Move closer and try again.'),
      );
  };
  const fail = (): void => {
    setOpen(false);
    setHint(say('无法打开相机，请拍照识别。', 'The camera is unavailable. Take a photo instead.'));
  };
  const photo = async (event: Event): Promise<void> => {
    const input = event.currentTarget as HTMLInputElement;
    const file = input.files?.[0];
    if (file) read(await readPhoto(file));
    input.value = '';
  };
  const type = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    read(String(new FormData(form).get('code')));
    form.reset();
  };
  return html`<section class="scan">
    <h2 class="unseen">${say('扫描顾客的取货码', "Scan the customer's code")}</h2>
    <button id="scan" class="key primary" onClick=${() => setOpen(!isOpen)}>
      ${isOpen ? say('关闭相机', 'Close the camera') : say('扫码核销', 'Scan a code')}
    </button>
    ${isOpen && html`<${Camera}
      take=${(text: string) => take(text, true)}
      fail=${fail}
      accepts=${(text: string) => readShown(text) !== null}
    />`}
    <div class="other">
      <label class="button">
        ${say('拍照', 'Photo')}
        <input
          class="unseen"
          type="file"
          accept="image/*"
          capture="environment"
          onChange=${photo}
        />
      </label>
      <form onSubmit=${type}>
        <input
          name="code"
          required
          autocomplete="off"
          autocapitalize="characters"
          spellcheck=${false}
          aria-label=${say('取货码', 'Pickup code')}
          placeholder=${say('或输入 TJ…', 'or type TJ…')}
        />
        <button>${say('查询', 'Look up')}</button>
      </form>
    </div>
    <p role="alert">${hint}</p>
  </section>`;
}
