// A saved page belongs to no node, so it asks for one. Files can be checked without.
import { chooseNode } from '../node.js';
import { say } from '../text.js';
import { type View, html, useState } from '../view.js';

export function AskForNode(): View {
  const [isWrong, setWrong] = useState(false);
  const open = (event: SubmitEvent): void => {
    event.preventDefault();
    const address = new FormData(event.currentTarget as HTMLFormElement).get('address');
    if (chooseNode(String(address))) location.reload();
    else setWrong(true);
  };
  return html`<section class="ask">
    <h1>碳迹 Tanji</h1>
    <p>
      ${say(
        '本文件可以查看任何成员的节点，并自己核对签名。请输入节点的地址。',
        'This file shows the node of any member, and checks the signatures itself. Which node?',
      )}
    </p>
    <form onSubmit=${open}>
      <label>
        ${say('节点地址', 'Address of the node')}
        <input name="address" type="url" required placeholder="https://node.example" />
      </label>
      <button>${say('打开', 'Open')}</button>
    </form>
    ${isWrong && html`<p role="alert">
      ${say('请输入有效的网址。', 'Enter an address such as https://node.example.')}
    </p>`}
  </section>`;
}
