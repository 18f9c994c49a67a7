// A person corrects a file, and chooses it again. Browsers report that as `cancel`, so a page would keep what it read
// first. This makes it a `change` in every file field.
const lastChosen = new WeakMap<EventTarget, File | undefined>();

function note({ type, target }: Event): void {
  if (!(target instanceof HTMLInputElement) || target.type !== 'file') return;
  const file = target.files?.[0];
  const isAnother = file && file !== lastChosen.get(target); // closing the chooser keeps the same object
  lastChosen.set(target, file);
  if (type === 'cancel' && isAnother) target.dispatchEvent(new Event('change', { bubbles: true }));
}

for (const type of ['change', 'cancel']) addEventListener(type, note, true);
