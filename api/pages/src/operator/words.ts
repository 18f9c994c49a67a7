// Sizes and spans of time, as an operator reads them.
import { languageNow, say } from '../text.js';

const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

export function sizeText(bytes: number): string {
  let [value, power] = [bytes, 0];
  for (; Math.abs(value) >= 1024 && power < units.length - 1; power += 1) value /= 1024;
  return `${value.toFixed(Math.abs(value) < 10 && power > 0 ? 1 : 0)} ${units[power]}`;
}

/** `0.2.0 (0b994df5)` for a build between two releases, which has its time in the middle. */
export const shortVersion = (version: string): string =>
  version.replace(/~git[\d.]*\.(\w+)$/, ' ($1)');

const steps: [Intl.RelativeTimeFormatUnit, number][] = [
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
  ['second', 1],
];

/** `5 minutes ago` */
export function ago(ms: number): string {
  const seconds = Math.max(0, Math.round((Date.now() - ms) / 1000));
  const [unit, length] = steps.find(([, each]) => seconds >= each) ?? ['second', 1];
  return new Intl.RelativeTimeFormat(languageNow(), { numeric: 'auto' }).format(
    -Math.floor(seconds / length),
    unit,
  );
}

/** `3 weeks`, rounded down. */
export function spanText(days: number): string {
  if (days > 3650) return say('十年以上', 'more than ten years');
  if (days > 730)
    return say(`约 ${Math.floor(days / 365)} 年`, `about ${Math.floor(days / 365)} years`);
  if (days > 60)
    return say(`约 ${Math.floor(days / 30)} 个月`, `about ${Math.floor(days / 30)} months`);
  return say(`约 ${Math.floor(days)} 天`, `about ${Math.floor(days)} days`);
}
