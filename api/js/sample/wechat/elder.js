// The elder mode (长辈版) has everyday words, and text of at least 18 points. Text also follows WeChat's font setting.
const { inEverydayWords } = require('tanji-kit/service');

/** From WeChat's care mode (关怀模式) on, the elder mode is the default. */
const careScale = 1.4;

/** Each page passes `textStyle` to `page-meta`, which has to be its first node. */
function displayData() {
  const scale = (wx.getAppBaseInfo && wx.getAppBaseInfo().fontSizeScaleFactor) || 1;
  const chosen = wx.getStorageSync('mode');
  const isElder = chosen ? chosen === 'elder' : scale >= careScale;
  return { isElder, textStyle: `--scale: ${scale}; --least: ${isElder ? 24 : 0}px; --target: ${isElder ? 44 : 0}px` };
}

/** @this {import('./page').Screen} */
function switchMode() {
  wx.setStorageSync('mode', displayData().isElder ? 'standard' : 'elder');
  this.setData(displayData());
}

/**
 * The text with everyday words in the elder mode. Not for texts that contain a name.
 * @param {string} text
 */
const plainly = (text) => (displayData().isElder ? inEverydayWords(text) : text);

module.exports = { displayData, plainly, switchMode };
