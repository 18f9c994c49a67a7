// A command to copy into a terminal.
import { say } from '../text.js';
import { type View, html, useState } from '../view.js';

export function Command({ text }: { text: string }): View {
  const [isCopied, setCopied] = useState(false);
  const copy = (): void =>
    void navigator.clipboard.writeText(text).then(
      () => setCopied(true),
      () => setCopied(false),
    );
  return html`<div class="command">
    <pre><code>${text}</code></pre>
    <button class="quiet" onClick=${copy}>
      ${isCopied ? say('已复制', 'Copied') : say('复制', 'Copy')}
    </button>
  </div>`;
}
