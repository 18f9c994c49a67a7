// The elder mode (长辈版) of both wallets replaces technical terms, and refers to the list on its own home page.
const everydayWords: { [term: string]: string } = {
  核证: '审核',
  验真: '核对',
  报送: '上传',
  核算: '计算',
  方法学: '计算方法',
  积分见明细: '积分余额见首页',
  结果见明细: '结果见「我的记录」',
  联盟成员: '参与单位',
  核销: '领取',
  密钥: '账户钥匙',
  'Awaiting verification': 'Being checked',
  'The history shows its points': 'The home screen shows your points',
  'The history shows any points': 'The home screen shows your points',
  'Your activity shows': '“My records” shows',
};
const terms = new RegExp(Object.keys(everydayWords).join('|'), 'g');

/** Not for texts that contain a name. */
export const inEverydayWords = (text: string): string =>
  text.replace(terms, (term) => everydayWords[term] || term);
