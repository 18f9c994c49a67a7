// Files and addresses that users take out of the mini-program.
const { nodes } = require('./config');
const { tell } = require('./page');
const { say } = require('./words');

/** @param {string} page One of the node's web pages. */
const addressOf = (page) => `${nodes[0]}/#/${page}`;

/** @param {string} type */
const pathOf = (type) => `${wx.env.USER_DATA_PATH}/download.${type}`;

/**
 * A mini-program cannot save a file where its user finds it, so this sends it to a chat. WeChat allows that only
 * directly after a tap.
 * @type {(name: string, type: 'json' | 'csv', text: string) => Promise<void>}
 */
const shareFile = async (name, type, text) => {
  const filePath = pathOf(type);
  try {
    wx.getFileSystemManager().writeFileSync(filePath, text, 'utf8');
    await wx.shareFileMessage({ filePath, fileName: `${name}.${type}` });
  } catch (failure) {
    const { errMsg = `${failure}` } = /** @type {{errMsg?: string}} */ (failure);
    if (!/cancel/.test(errMsg)) await tell(say(`文件未发送：${errMsg}`, `The file was not sent: ${errMsg}`));
  }
};

/** Overwrites the copies that `shareFile` leaves on the phone. WeChat may refuse an empty write. */
function clearFiles() {
  for (const type of ['json', 'csv']) wx.getFileSystemManager().writeFileSync(pathOf(type), ' ', 'utf8');
}

module.exports = { addressOf, clearFiles, shareFile };
