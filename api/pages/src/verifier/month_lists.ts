// For each provider, the list of its sampled records, which its back office answers with their ride numbers.
import { save } from '../parts/save.js';
import { type Bilingual, say, titleOf } from '../text.js';
import { type View, html } from '../view.js';
import { type Provided, type Sampled, nameOf } from './month_records.js';

export function providerLists(
  month: string,
  records: Sampled[],
  { numbers, rows }: Provided,
  members: Map<string, Bilingual>,
): View {
  const line = (provider: string): View => {
    const names = records.filter(({ read }) => read?.provider === provider).map(nameOf);
    const known = `${names.filter((name) => name in numbers || name in rows).length} / ${names.length}`;
    const saveList = (): void =>
      save(`sample-${month}-${provider}.txt`, 'text/plain', names.join('\r\n'));
    return html`<p data-list=${provider}>
      <button onClick=${saveList}>${say('保存清单', 'Save the list')}</button>
      ${' '}
      <b>${titleOf(members.get(provider), provider)}</b> · ${say('已答复', 'answered:')} ${known}
    </p>`;
  };
  const providers = new Set(records.flatMap(({ read }) => read?.provider ?? []));
  return html`${[...providers].sort().map(line)}`;
}
