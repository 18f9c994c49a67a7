// The download of one's data.
const { act, common, commonData } = require('../../page');
const { shareFile } = require('../../sharing');
const { numberOf, say, titleOf, zh } = require('../../words');

/** @import { Tap } from '../../page' */

Page({
  ...common,
  data: { ...commonData, name: '' },
  files: { json: '', csv: '' },

  collect() {
    return act(this, async ({ service }) => {
      const { name, json, csv, records, totalGrams, notes } = await service.download(zh ? 'zh' : 'en');
      const [count, grams] = [records, totalGrams].map(numberOf);
      this.files = { json, csv };
      const summary = say(`共 ${count} 条记录，累计减排 ${grams} 克。`, `Records: ${count}. Saved so far: ${grams} g.`);
      this.setData({ name, summary, notes: notes.map(titleOf) });
    });
  },

  /** @param {Tap} tap */
  share({ currentTarget }) {
    const type = /** @type {'json' | 'csv'} */ (currentTarget.dataset.type);
    return shareFile(this.data.name, type, this.files[type]);
  },
});
