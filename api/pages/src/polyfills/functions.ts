// Functions that the pages or their libraries use, and that the oldest browsers lack. Every bundle imports this first.

function provide(owner: object, name: string, value: unknown): void {
  if (!(name in owner))
    Object.defineProperty(owner, name, { value, writable: true, configurable: true });
}

function at<Item>(this: ArrayLike<Item>, index: number): Item | undefined {
  return this[index < 0 ? this.length + index : index];
}

type Test = (item: unknown, index: number) => unknown;

function findLastIndex(this: unknown[], test: Test): number {
  let index = this.length - 1;
  while (index >= 0 && !test(this[index], index)) index -= 1;
  return index;
}

for (const owner of [
  Array.prototype,
  String.prototype,
  Object.getPrototypeOf(Uint8Array.prototype) as object,
])
  provide(owner, 'at', at);
provide(Array.prototype, 'findLastIndex', findLastIndex);
provide(Array.prototype, 'findLast', function (this: unknown[], test: Test) {
  return this[findLastIndex.call(this, test)];
});
provide(Object, 'hasOwn', (owner: object, name: string) =>
  Object.prototype.hasOwnProperty.call(owner, name),
);

provide(AbortSignal, 'timeout', (ms: number) => {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), ms);
  return controller.signal;
});

provide(Blob.prototype, 'text', function (this: Blob) {
  return new Response(this).text();
});
provide(Blob.prototype, 'arrayBuffer', function (this: Blob) {
  return new Response(this).arrayBuffer();
});
provide(Blob.prototype, 'stream', function (this: Blob) {
  return new Response(this).body;
});
