// The names of checks, for people.
import { inChinese } from '../../../js/src/proof/chinese.js';
import type { Check } from '../../../js/src/proof/verify.js';
import { say } from '../text.js';

const names: { [kind: string]: [string, string] } = {
  policy: ['有效密钥和法定人数', 'Trusted keys and quorum'],
  file: ['文件可以读取', 'The file can be read'],
  receipt: ['响应或回执可以读取', 'The response can be read'],
  log: ['日志签名', 'Signature of the log'],
  cosignature: ['成员联署', 'Signature of a member'],
  quorum: ['联署达到法定数量', 'Enough members have signed'],
  path: ['从条目到已签名根哈希的路径', 'The path from the entry to the signed root'],
  leaf: ['条目本身', 'The entry itself'],
  order: ['屏蔽后的条目与登记机构的决定一致', "The masked entry matches a registrar's order"],
  part: ['附带的部分', 'An attached part'],
  command: ['回执属于本次操作', 'The receipt is for this command'],
  pin: ['与锁定的账本一致', 'The ledger is the pinned one'],
  pair: ['核查结论属于这一批次', 'The verdict belongs to this batch'],
  figure: ['文件里的数字', 'A figure in the file'],
  document: ['文件里的文档', 'A document in the file'],
  revocation: ['没有被撤销', 'It was not revoked'],
  consistency: ['历史记录未被修改', 'Earlier entries are unchanged'],
  history: ['本站账本包含此记录', "This site's log includes the entry"],
  lost: ['历史记录未被删除', 'Earlier entries are still present'],
  replaced: ['账本编号未变', 'The ledger ID is unchanged'],
  total: ['全部记录汇总', 'The sum over all entries'],
  records: ['记录与报送方的签名一致', "The records match the provider's signature"],
  results: ['结果与日志一致', 'The results match the log'],
  conflicts: ['冲突记录与日志一致', 'The conflicts match the log'],
  sample: ['样本由账本抽取', 'The ledger has drawn the sample'],
  calculator: ['本页的计算与方法学一致', 'This page computes as the methodology says'],
  answer: ['节点响应与已签名条目一致', 'The response matches the signed entry'],
};

export function checkName({ kind, name }: Check): string {
  const text = names[kind] ? say(...names[kind]) : kind;
  return name && kind !== 'leaf' && kind !== 'path' ? `${text}: ${name}` : text;
}

/** The reasons of checks that only the pages make. The SDK translates its own. */
const reasons: [RegExp, string][] = [
  [/^(.*) is not the text that was published$/, '$1 与发布的文本不一致'],
  [/^an answer of the node does not have the right form \(([^]*)\)$/, '节点响应格式错误（$1）'],
  [/^another entry has filed this inventory$/, '该清单由另一条记录提交'],
  [/^no order names this masked entry$/, '屏蔽后的条目没有对应的屏蔽决定'],
  [/^the answer cannot be read: ([^]*)$/, '无法解析节点的响应：$1'],
  [/^the certificate is for another retirement$/, '证书属于另一笔注销'],
  [/^the code is for another inventory$/, '二维码属于另一份清单'],
  [/^the conflicts are not those of the submission$/, '冲突记录与报送时不一致'],
  [/^the entries are not those that the members signed$/, '记录与成员的签名不一致'],
  [/^the entry is not that of this batch$/, '该记录不属于本批次'],
  [/^the entry is not that of this declaration$/, '该记录不属于本声明'],
  [/^the name needs its salt of 32 hexadecimal digits$/, '显示姓名需要 32 位十六进制盐值'],
  [/^the node hides that something of this batch was taken back$/, '节点隐瞒了本批次的撤销记录'],
  [/^the node left out entries$/, '节点遗漏了部分记录'],
  [/^the node says ([^]*), the signed entry ([^]*)$/, '节点返回 $1，已签名的记录为 $2'],
  [
    /^the node shows other records than the provider has signed$/,
    '节点返回的记录与报送方的签名不一致',
  ],
  [/^an erased record has no hash$/, '已清除的记录缺少哈希'],
  [
    /^the node hides records of a batch that waits for its verdict$/,
    '节点隐瞒了待核查批次中的记录',
  ],
  [/^the node shows other results than the log has$/, '节点返回的结果与日志不一致'],
  [/^the parts of the month are not those that the members signed$/, '月度明细与成员的签名不一致'],
  [/^the policy is not the one that the ledger states$/, '签名规则与账本记载的不一致'],
  [/^the proof is not complete$/, '证明不完整'],
  [/^the receipt has no checkpoint$/, '回执缺少检查点'],
  [/^the receipt is for another entry$/, '回执属于另一条记录'],
  [
    /^the sample was not drawn from the tree right after the submission$/,
    '样本不是依据报送后的账本状态抽取的',
  ],
  [
    /^this page computes the example "(.*)" in another way$/,
    '本页对算例“$1”的计算结果与方法学不一致',
  ],
  [/^too few members have signed this entry yet$/, '该记录的联署成员数量暂时不足'],
];

/** Why a check failed, in the reader's language. */
export function checkReason({ why }: Pick<Check, 'why'>): string {
  const found = reasons.find(([english]) => english.test(why));
  return say(found ? why.replace(...found) : inChinese(why), why);
}
