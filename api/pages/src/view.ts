// What every view needs: templates, hooks, and answers that arrive later.
import { html } from 'htm/preact';
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Check } from '../../js/src/proof/verify.js';
import { type Problem, type Refused, askJson, readAll } from './node.js';
import { checkOf } from './proof/trust.js';

export { html, useEffect, useLayoutEffect, useRef, useState };
export type View = VNode | VNode[] | string | null;

export interface Answer<T> {
  value: T | null;
  problem: Problem | null;
  /** The check that failed, if the answer had to be proven. */
  check: Check | null;
}

function failureOf(error: unknown): Omit<Answer<never>, 'value'> {
  const check = checkOf(error);
  if (check) return { check, problem: null };
  const { problem } = error as Refused;
  return { check: null, problem };
}

/**
 * Starts `get` when `key` or `version` changes, and shows the view again when its answer is there.
 * Until then a new version shows the answer to the last one.
 */
export function useAnswer<T>(key: string, get: () => Promise<T>, version = 0): Answer<T> {
  const nothing = { key: '', value: null, problem: null, check: null };
  const [answer, setAnswer] = useState<Answer<T> & { key: string }>(nothing);
  useEffect(() => {
    let isWanted = true;
    get().then(
      (value) => isWanted && setAnswer({ ...nothing, key, value }),
      (error: unknown) => isWanted && setAnswer({ key, value: null, ...failureOf(error) }),
    );
    return () => {
      isWanted = false;
    };
  }, [key, version]);
  return answer.key === key ? answer : nothing;
}

/** The JSON that the node answers at this path. */
export const useJson = <T>(path: string, version = 0): Answer<T> =>
  useAnswer(path, () => askJson<T>(path), version);

/** Every row of the node's list at this path. */
export const useAll = <T>(path: string, version = 0): Answer<T[]> =>
  useAnswer(path, () => readAll<T>(path), version);

/** The newest answer to this question. It stays while there is no new one, such as without a network. */
export function useLast<T>(key: string, value: T | null): T | null {
  const last = useRef<{ key: string; value: T | null }>({ key, value });
  if (value !== null || last.current.key !== key) last.current = { key, value };
  return last.current.value;
}
