// The names of checks, for people.
import type { Check } from '../../../js/src/proof/verify.js';
import { say } from '../text.js';

const names: { [kind: string]: [string, string] } = {
  policy: ['有效密钥和法定人数', 'Whose signatures count'],
  file: ['文件可以读取', 'The file can be read'],
  receipt: ['回答或回执可以读取', 'The answer can be read'],
  log: ['日志签名', 'Signature of the log'],
  cosignature: ['成员联署', 'Signature of a member'],
  quorum: ['联署的成员足够多', 'Enough members have signed'],
  path: ['从条目到已签名根哈希的路径', 'The path from the entry to the signed root'],
  leaf: ['条目本身', 'The entry itself'],
  part: ['附带的部分', 'An attached part'],
  pair: ['核查结论属于这一批次', 'The verdict belongs to this batch'],
  figure: ['文件里的数字', 'A figure in the file'],
  document: ['文件里的文档', 'A document in the file'],
  revocation: ['没有被撤销', 'It was not revoked'],
  consistency: ['以前看到的内容没有改变', 'What was there before is unchanged'],
  history: ['本网站的账本里也有它', 'The log of this site has it, too'],
  lost: ['以前看到的内容还在', 'What was there before is still there'],
  replaced: ['还是同一个账本', 'It is still the same ledger'],
  total: ['全部条目相加', 'The sum over all entries'],
  records: ['记录是报送方签署的那些', 'The records are those that the provider signed'],
  results: ['结果是日志中的那些', 'The results are those of the log'],
  conflicts: ['冲突是日志中的那些', 'The conflicts are those of the log'],
  sample: ['样本由账本抽取', 'The ledger has drawn the sample'],
  calculator: ['本页的计算与方法学一致', 'This page computes as the methodology says'],
  answer: ['节点的回答与已签名条目一致', 'The answer agrees with the signed entry'],
};

export function checkName({ kind, name }: Check): string {
  const text = names[kind] ? say(...names[kind]) : kind;
  return name && kind !== 'leaf' && kind !== 'path' ? `${text}: ${name}` : text;
}
