// What the office's screens are made of: loading, tables, fields, forms and dialogs.
import type { ComponentChildren } from 'preact';
import type { Problem, Refused } from '../node.js';
import { showModal } from '../polyfills/elements.js';
import type { Place } from '../route.js';
import { reasonText } from '../parts/refusals.js';
import { say } from '../text.js';
import { type View, html, useState } from '../view.js';
import {
  type GatewayInfo,
  type Loaded,
  type Paged,
  type Role,
  type Staff,
  isPendingApproval,
} from './api.js';

/** The props of every screen: the route, the gateway, and the person who is logged in. */
export interface OfficeContext extends Place {
  about: GatewayInfo;
  me: Staff;
  /** Whether the person has one of these roles. */
  may: (...roles: Role[]) => boolean;
  /** A member's name, or its slug if this browser has never read it. */
  memberName: (member: string) => string;
  /** All sections, for links between them. A screen cannot import `sections.ts`, which imports the screens. */
  sections: Section[];
}

export interface Section {
  /** The section's name in the URL, as in `#/cases`. */
  name: string;
  title: string;
  /** SVG path data for a 24 × 24 view box. */
  icon: string;
  roles: Role[];
  /** The section is offered only if the gateway runs one of these parts. */
  parts?: string[];
  Screen: (context: OfficeContext) => View;
}

export interface RequestKind {
  title: string;
  /** Renders the preview that the gateway gives for a request of this kind. */
  preview: (preview: never, context: OfficeContext) => View;
  /** What the manager must enter, and how it goes into the approval. */
  confirmation?: { fields: View; read: (data: FormData) => object };
  /** Renders the result of the approved request, if the manager needs it, such as an invitation link. */
  result?: (result: never, context: OfficeContext) => View;
}

export const roleNames = (): Record<Role, string> => ({
  clerk: say('客服', 'Clerk'),
  data: say('数据员', 'Data staff'),
  manager: say('主管', 'Manager'),
  finance: say('财务', 'Finance'),
  administrator: say('管理员', 'Administrator'),
  auditor: say('审计员', 'Auditor'),
});

export const rolesText = (roles: Role[]): string =>
  roles.map((role) => roleNames()[role]).join(say('、', ', '));

/** The demo's staff have no name, and are called by their roles. */
export const staffName = (person: Staff | null): string =>
  person ? (person.name ?? rolesText(person.roles)) : say('系统', 'System');

type Detail = Pick<Problem, 'detail' | 'detail_zh'>;
const detailOf = ({ detail, detail_zh }: Detail): string => say(detail_zh ?? detail, detail);

/** Why a request failed. An invalid field is named by its label in `form`. */
export function reasonOf(error: unknown, form?: HTMLFormElement): string {
  const problem = (error as Refused).problem as
    (Problem & { errors?: (Detail & { pointer: string })[] }) | undefined;
  if (!problem) return (error as Error).message;
  const labelOf = (name: string): string => {
    const field = form?.querySelector(`[name="${CSS.escape(name)}"]`);
    return field?.closest('.field')?.firstElementChild?.textContent ?? name;
  };
  const fields = problem.errors?.map(
    (each) => `${labelOf(each.pointer.slice(1))} ${detailOf(each)}`,
  );
  return fields?.join(say('；', '; ')) || reasonText(problem);
}

export const Failure = ({ error }: { error: unknown }): View => html`<p
  class="failure"
  role="alert"
>
  ${reasonOf(error)}
</p>`;

/** Renders a loaded value with `view`. Until then it shows a loading note, and above it any error with a retry button. */
export function whenLoaded<T>({ value, error, reload }: Loaded<T>, view: (value: T) => View): View {
  if (value === null && !error)
    return html`<p class="waiting soft">${say('正在加载…', 'Loading…')}</p>`;
  const failure = html`
    <${Failure} error=${error} />
    ${value !== null && html`<p class="soft">
      ${say('以下是此前读到的内容。', 'This is what was read before.')}
    </p>`}
    <button class="small" onClick=${reload}>${say('重试', 'Try again')}</button>
  `;
  return html`${error ? failure : null}${value !== null && view(value)}`;
}

export function Pager({ list }: { list: Pick<Paged<unknown>, 'back' | 'forward'> }): View {
  if (!list.back && !list.forward) return null;
  return html`<div class="row pager">
    <button class="small" disabled=${!list.back} onClick=${list.back}>
      ${say('上一页', 'Previous')}
    </button>
    <button class="small" disabled=${!list.forward} onClick=${list.forward}>
      ${say('下一页', 'Next')}
    </button>
  </div>`;
}

export interface Column<T> {
  title: string;
  cell: (row: T) => View;
  isNumber?: boolean;
}

export function table<T>(columns: Column<T>[], rows: T[], empty: string): View {
  if (!rows.length) return html`<p class="soft">${empty}</p>`;
  const classOf = ({ isNumber }: Column<T>): string => (isNumber ? 'number' : '');
  return html`<table class=${columns.length > 3 ? 'stacks' : ''}>
    <thead>
      <tr>${columns.map((each) => html`<th class=${classOf(each)}>${each.title}</th>`)}</tr>
    </thead>
    <tbody>
      ${rows.map(
        (row) => html`<tr>
          ${columns.map(
            (each) => html`<td class=${classOf(each)} data-title=${each.title || null}>
              ${each.cell(row)}
            </td>`,
          )}
        </tr>`,
      )}
    </tbody>
  </table>`;
}

export const pagedTable = <T>(list: Paged<T>, columns: Column<T>[], empty: string): View => html`
  ${whenLoaded(list, ({ data }) => table(columns, data, empty))}
  <${Pager} list=${list} />
`;

/** A status label. The tone `lit` means that a person must act, `good` is done, and `bad` has failed. */
export const tag = (text: string, tone: '' | 'lit' | 'good' | 'bad' = ''): View => html`<span
  class="tag ${tone}"
>
  ${text}
</span>`;

/** Pairs of a name and its value. */
export const facts = (pairs: [string, View][]): View => html`<dl class="facts">
  ${pairs.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}
</dl>`;

/** Links or buttons of which one is chosen. */
export function chips<T extends string>(
  options: [T, string][],
  chosen: T,
  choose: (value: T) => void,
): View {
  return html`<div class="chips">
    ${options.map(
      ([value, title]) => html`<button
        type="button"
        aria-pressed=${value === chosen}
        onClick=${() => choose(value)}
      >
        ${title}
      </button>`,
    )}
  </div>`;
}

/** A required input, unless `more` says otherwise. */
export const field = (
  label: string,
  name: string,
  more: Record<string, unknown> = {},
): View => html`<label class="field">
  <span>${label}</span>
  <input name=${name} required ...${more} />
</label>`;

export const textOf = (data: FormData, name: string): string => String(data.get(name) ?? '').trim();

export interface FormProps {
  button: string;
  /** Sends the request. If it returns a PendingApproval, the form says that a manager must approve. */
  act: (data: FormData) => Promise<unknown>;
  isDangerous?: boolean;
  /** More buttons. */
  beside?: View;
  children?: ComponentChildren;
}

export const pendingNote = (approval: number, what = ''): View => html`<p
  class="note"
  role="status"
>
  ${what && html`<b>${what}${say('：', ': ')}</b>`}
  ${say(
    '已提交，另一位主管复核后生效：',
    'Submitted. It takes effect when another manager approves: ',
  )}
  <a href="#/cases/request/${approval}">${say('工单', 'case')} ${approval}</a>
</p>`;

/**
 * A form that ignores a second submit while it sends, or while its unchanged request waits for approval. After a
 * refusal it keeps its values, and shows the reason.
 */
export function Form({ button, act, isDangerous, beside, children }: FormProps): View {
  const [state, setState] = useState({ isBusy: false, refusal: '', approval: 0 });
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (state.isBusy) return;
    const form = event.currentTarget as HTMLFormElement;
    setState({ isBusy: true, refusal: '', approval: 0 });
    try {
      const answer = await act(new FormData(form));
      setState({
        isBusy: false,
        refusal: '',
        approval: isPendingApproval(answer) ? answer.approval : 0,
      });
    } catch (error) {
      setState({ isBusy: false, refusal: reasonOf(error, form), approval: 0 });
    }
  };
  const edited = (): void => setState((last) => (last.approval ? { ...last, approval: 0 } : last));
  return html`<form onSubmit=${submit} onInput=${edited} class=${state.isBusy ? 'waiting' : ''}>
    ${children}
    ${state.refusal && html`<p class="failure" role="alert">${state.refusal}</p>`}
    ${state.approval > 0 && pendingNote(state.approval)}
    <div class="row actions">
      <button
        class=${isDangerous ? 'dangerous' : 'primary'}
        disabled=${state.isBusy || state.approval > 0}
      >
        ${button}
      </button>
      ${beside}
    </div>
  </form>`;
}

export function Dialog({
  title,
  close,
  children,
}: {
  title: string;
  close: () => void;
  children?: ComponentChildren;
}): View {
  const open = (dialog: HTMLDialogElement | null): void => {
    if (dialog) showModal(dialog);
  };
  return html`<dialog ref=${open} aria-label=${title} onClose=${close}>
    <h2>${title}</h2>
    ${children}
  </dialog>`;
}

/** A button that opens a form in a dialog. The dialog closes after a success that needs no approval. */
export function Action({
  label,
  title = label,
  ...form
}: FormProps & { label: string; title?: string }): View {
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  const act = async (data: FormData): Promise<unknown> => {
    const answer = await form.act(data);
    if (!isPendingApproval(answer)) close();
    return answer;
  };
  const beside = html`<button type="button" onClick=${close}>${say('关闭', 'Close')}</button>`;
  return html`
    <button
      type="button"
      class="small ${form.isDangerous ? 'dangerous' : ''}"
      onClick=${() => setOpen(true)}
    >
      ${label}
    </button>
    ${isOpen && html`<${Dialog} title=${title} close=${close}>
      <${Form} ...${form} act=${act} beside=${beside} />
    <//>`}
  `;
}
