// What two entries of the ledger prove of an inventory: the one that filed it, and the newest one that covers it.
import type { InventoryView } from '../../../js/src/contract.js';
import type { Fact } from '../parts/facts.js';
import type { ProvenLeaf } from '../proof/leaf.js';
import { say } from '../text.js';

export const entriesOf = (all: InventoryView[]): number[] => [
  ...new Set(all.flatMap(({ leaf_index: filed, shown_index: shown }) => [filed, shown])),
];

export function factsOf(
  inventory: InventoryView,
  leaves: ProvenLeaf[],
): [filed: Fact, covered: Fact] {
  const { id, emitted, green, outside, retired, filed } = inventory;
  const entry = (index: number): ProvenLeaf | undefined =>
    leaves.find((each) => each.index === index);
  const { inventory: shown } = (entry(inventory.shown_index)?.leaf.effects ?? {}) as {
    inventory?: Partial<InventoryView>;
  };
  return [
    {
      name: say('清单', 'Inventory'),
      shown: '',
      told: filed,
      proven: entry(inventory.leaf_index)?.body,
    },
    {
      name: say('抵消', 'Offsets'),
      shown: '',
      told: [id, emitted, green, outside, retired],
      proven: [shown?.id, shown?.emitted, shown?.green, shown?.outside ?? '0', shown?.retired],
    },
  ];
}
