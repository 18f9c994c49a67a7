// How staff enter: the login with both factors, the enrolment from an invitation, the demo's roles,
// and the change of a password.
import { Code } from '../parts/code.js';
import { say } from '../text.js';
import { type View, html, useState } from '../view.js';
import { type GatewayInfo, post, randomHex, setToken } from './api.js';
import { Dialog, Failure, Form, field, roleNames, textOf } from './parts.js';

async function enter(path: string, body: object): Promise<void> {
  const { token } = await post<{ token: string }>(path, body);
  if (location.hash.startsWith('#/enrol')) location.replace('#/');
  setToken(token);
}

const codeField = (): View =>
  field(
    say('动态口令（验证器上的 6 位数）', 'Code (six digits from your authenticator app)'),
    'code',
    {
      inputmode: 'numeric',
      autocomplete: 'one-time-code',
    },
  );

/** A typed code, normalised: apps show `305 118`, and Chinese keyboards can type full-width digits. */
const compact = (data: FormData, name: string): string =>
  textOf(data, name).normalize('NFKC').replace(/\s/g, '');

function DemoRoles(): View {
  const [error, setError] = useState<unknown>(null);
  const entry = ([role, title]: [string, string]): View => html`<button
    onClick=${() => enter('v1/session/demo', { role }).catch(setError)}
  >
    ${title}
  </button>`;
  return html`<section class="panel">
    <h2>${say('演示：选一个角色进入', 'Demo: enter as')}</h2>
    <div class="row">${Object.entries(roleNames()).map(entry)}</div>
    ${error && html`<${Failure} error=${error} />`}
  </section>`;
}

export function Login({ about }: { about: GatewayInfo }): View {
  const act = (data: FormData): Promise<void> =>
    enter('v1/session', {
      login: textOf(data, 'login'),
      password: data.get('password'),
      code: compact(data, 'code'),
    });
  return html`
    <h1>${say('登录', 'Log in')}</h1>
    ${about.office.demo && html`<${DemoRoles} />`}
    <${Form} button=${say('登录', 'Log in')} act=${act}>
      ${field(say('登录名', 'Login'), 'login', { autocomplete: 'username' })}
      ${field(say('密码', 'Password'), 'password', {
        type: 'password',
        autocomplete: 'current-password',
      })}
      ${codeField()}
    <//>
    <p class="soft">
      ${say(
        '忘记密码或更换了手机？请管理员重置登录。',
        'Lost your password or phone? Ask the administrator for a reset.',
      )}
    </p>
  `;
}

function newPasswordFields(label: string): View {
  const password = { type: 'password', autocomplete: 'new-password', minlength: 12 };
  return html`
    ${field(label, 'password', password)}
    ${field(say('再次输入密码', 'Password again'), 'again', password)}
  `;
}

function newPasswordIn(data: FormData): FormDataEntryValue | null {
  if (data.get('password') !== data.get('again'))
    throw new Error(say('两次输入的密码不一致。', 'The two passwords differ.'));
  return data.get('password');
}

export function ChangePassword(): View {
  const [step, setStep] = useState<'closed' | 'form' | 'done'>('closed');
  const title = say('修改密码', 'Change password');
  const close = (): void => setStep('closed');
  const closeButton = html`<button type="button" onClick=${close}>${say('关闭', 'Close')}</button>`;
  const act = async (data: FormData): Promise<void> => {
    await post('v1/session/password', {
      current: data.get('current'),
      password: newPasswordIn(data),
    });
    setStep('done');
  };
  const form = html`<${Form} button=${say('保存', 'Save')} act=${act} beside=${closeButton}>
    ${field(say('当前密码', 'Current password'), 'current', {
      type: 'password',
      autocomplete: 'current-password',
    })}
    ${newPasswordFields(say('新密码（至少 12 个字符）', 'New password (at least 12 characters)'))}
  <//>`;
  const done = html`
    <p role="status">
      ${say(
        '密码已修改，其他设备已退出登录。',
        'Your password is changed, and your other sessions have ended.',
      )}
    </p>
    ${closeButton}
  `;
  return html`
    <button class="plain" onClick=${() => setStep('form')}>${title}</button>
    ${step !== 'closed' && html`<${Dialog} title=${title} close=${close}>
      ${step === 'form' ? form : done}
    <//>`}
  `;
}

/** Base32 (RFC 4648), which authenticator apps expect. Five hexadecimal digits give four characters. */
const base32Of = (hex: string): string =>
  hex.replace(/.{5}/g, (digits) =>
    [15, 10, 5, 0]
      .map((shift) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'[(parseInt(digits, 16) >> shift) & 31])
      .join(''),
  );

export function Enrol({ about, query }: { about: GatewayInfo; query: URLSearchParams }): View {
  const [secret] = useState(() => randomHex(20));
  const login = query.get('login');
  const needsCode = query.get('needs') === 'code';
  const issuer = encodeURIComponent(`Tanji ${about.member}`);
  const address = `otpauth://totp/${issuer}:${encodeURIComponent(login ?? 'office')}?secret=${base32Of(secret)}&issuer=${issuer}`;
  const act = async (data: FormData): Promise<void> => {
    const person = login ? {} : { login: textOf(data, 'login'), name: textOf(data, 'name') };
    await enter('v1/session/enrol', {
      token: query.get('token'),
      password: newPasswordIn(data),
      secret,
      code: compact(data, 'code'),
      ...person,
      ...(needsCode && { invitation_code: compact(data, 'invitation_code') }),
    });
  };
  return html`
    <h1>${say('开通登录', 'Set up your login')}</h1>
    <${Form} button=${say('开通并登录', 'Set up and log in')} act=${act}>
      ${field(say('登录名（字母或数字）', 'Login (letters or digits)'), 'login', {
        autocomplete: 'username',
        ...(login && { value: login, readonly: true }),
      })}
      ${needsCode &&
        field(
          say('邀请码（向管理员索取）', 'Invitation code (from the administrator)'),
          'invitation_code',
          { autocomplete: 'off' },
        )}
      ${!login && field(say('姓名', 'Name'), 'name')}
      ${newPasswordFields(say('密码（至少 12 个字符）', 'Password (at least 12 characters)'))}
      <p>
        ${say(
          '用手机上的验证器应用扫码，或手动输入密钥：',
          'Scan this with an authenticator app, or type in the key:',
        )}
      </p>
      <${Code} text=${address} title=${say('验证器二维码', 'QR code for the authenticator app')} />
      <p><code data-secret>${base32Of(secret).replace(/.{4}(?!$)/g, '$& ')}</code></p>
      ${codeField()}
    <//>
  `;
}
