// A form can be older than what it edits, so it writes only the fields that its user has changed.

/** `current`, with each field that differs between `shown` and `typed`. */
export function withEdits<T extends object>(current: T, shown: T, typed: T): T {
  const edits = (Object.keys({ ...shown, ...typed }) as (keyof T)[])
    .filter((name) => JSON.stringify(typed[name]) !== JSON.stringify(shown[name]))
    .map((name) => [name, typed[name]]);
  return { ...current, ...(Object.fromEntries(edits) as Partial<T>) };
}
