// Takes the code of a printed certificate from the camera, or as pasted text. Both work offline.
import { codeIn, hasCode } from '../code_address.js';
import { say } from '../text.js';
import { type View, html, useState } from '../view.js';
import { Camera } from './camera.js';

interface Taking {
  take: (text: string) => void;
}

export function CodeReader({ take }: Taking): View {
  const [isOpen, setOpen] = useState(false);
  const [hint, setHint] = useState('');
  const found = (text: string): void => {
    setOpen(false);
    take(codeIn(text));
  };
  const fail = (): void => {
    setOpen(false);
    setHint(say('没有可用的相机，请改用照片。', 'No camera is available. Use a photo instead.'));
  };
  const read = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    const text = String(new FormData(form).get('text')).trim();
    if (text) take(codeIn(text));
    form.reset();
  };
  return html`<div class="reader">
    <button type="button" class="quiet" onClick=${() => setOpen(!isOpen)}>
      ${isOpen ? say('关闭相机', 'Close the camera') : say('扫描二维码', 'Scan the QR code')}
    </button>
    <p role="alert">${hint}</p>
    ${isOpen && html`<${Camera} take=${found} fail=${fail} accepts=${hasCode} />`}
    <details class="opens">
      <summary>${say('粘贴二维码里的文字', 'Paste the text of its code')}</summary>
      <form onSubmit=${read}>
        <textarea
          name="text"
          rows="3"
          spellcheck=${false}
          aria-label=${say('二维码里的文字', 'Text of the code')}
          placeholder="TJC1:…"
        ></textarea>
        <button class="quiet">${say('核对', 'Check')}</button>
      </form>
    </details>
  </div>`;
}
