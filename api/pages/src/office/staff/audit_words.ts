// The audit trail's actions, details and grounds in words.
import { count, monthName, say, time } from '../../text.js';
import type { Role } from '../api.js';
import { rolesText } from '../parts.js';
import { sayRides } from '../wording.js';

/** By route. */
export const actionNames = (): Record<string, string | undefined> => ({
  'staff invite': say('在终端邀请员工', 'Invite staff at the terminal'),
  'POST /v1/session': say('登录', 'Log in'),
  'POST /v1/session/enrol': say('开通登录', 'Set up a login'),
  'POST /v1/session/demo': say('进入演示', 'Enter the demo'),
  'POST /v1/session/password': say('修改密码', 'Change password'),
  'POST /v1/session/end': say('退出', 'Log out'),
  'POST /v1/staff': say('邀请员工', 'Invite staff'),
  'POST /v1/staff/{staff}/reset': say('重置员工登录', 'Reset staff'),
  'POST /v1/staff/{staff}/roles': say('调整员工角色', 'Change roles of staff'),
  'POST /v1/staff/{staff}/disable': say('停用员工', 'Disable staff'),
  'GET /v1/cases/{case}': say('查看工单', 'Read case'),
  'POST /v1/cases/{case}/notes': say('备注工单', 'Add a note to case'),
  'POST /v1/cases/{case}/close': say('办结工单', 'Close case'),
  'POST /v1/cases/{case}/approve': say('批准工单', 'Approve case'),
  'POST /v1/cases/{case}/forward': say('转交工单', 'Forward case'),
  'POST /v1/cases/{case}/reply': say('回复其他成员的工单', "Reply to a member's case"),
  'POST /v1/cases/{case}/answer': say('答复工单', 'Answer case'),
  'POST /v1/people/find': say('查找用户', 'Find a person'),
  'GET /v1/people/{account}': say('查看用户', 'Read a person'),
  'GET /v1/people/{account}/links/{id}': sayRides('查看出行情况', "Read a card's days"),
  'POST /v1/people/{account}/freeze': say('冻结账户', 'Freeze an account'),
  'POST /v1/people/{account}/suspension': say('封禁账户', 'Suspend an account'),
  'POST /v1/people/{account}/suspension/lift': say('解除封禁', 'Lift a suspension'),
  'POST /v1/people/{account}/groups/{id}/hide': say('屏蔽小组名称', "Hide a group's name"),
  'POST /v1/people/{account}/withdrawal': say('登记撤回授权', 'Record a withdrawn consent'),
  'GET /v1/people/{account}/closure': say('准备注销账号', 'Prepare a closure'),
  'GET /v1/people/{account}/login': say('查看换绑申请', 'Read a rebinding'),
  'POST /v1/people/{account}/login': say('换绑登录', 'Rebind a login'),
  'POST /v1/link-tickets': say('生成绑定码', 'Make a linking code'),
  'POST /v1/links/end': say('解绑旧卡', "End a card's link"),
  'GET /v1/rows/{batch}': sayRides('查看批次的行程明细', 'Read the rides of batch'),
  'POST /v1/redemptions/{id}/refund': say('退回订单积分', 'Refund order'),
  'POST /v1/uploads/{id}': say('上传文件', 'Upload file'),
  'POST /v1/uploads/{id}/discard': say('放弃上传', 'Discard upload'),
  'POST /v1/deliveries/{delivery}/accept': say('采纳交付单', 'Accept delivery'),
  'POST /v1/deliveries/{delivery}/withdraw': say('撤回交付单', 'Withdraw delivery'),
  'POST /v1/aliases': say('修正站名', 'Name a station'),
  'POST /v1/stations': say('修改车站里程', "Change a station's distances"),
  'GET /v1/batches/{batch}': say('查看批次的记录', 'Read records of batch'),
  'GET /v1/batches/{batch}/draw': say('抽取批次的样本', 'Draw the sample of batch'),
  'POST /v1/batches/{batch}/dry-run': say('预览核查结论', 'Preview a verdict on batch'),
  'POST /v1/samples/{month}': say(
    '提交月度抽样结果或解除暂停',
    'Report or resume after the sample of',
  ),
  'POST /v1/jobs': say('立即报送', 'Send now'),
  'POST /v1/campaigns': say('申请活动', 'Request a campaign'),
  'POST /v1/campaigns/{campaign}/stop': say('停止活动', 'Stop campaign'),
  'POST /v1/offers': say('发布权益', 'Publish an offer'),
  'POST /v1/offers/{offer}': say('修改权益', 'Change offer'),
  'POST /v1/offers/{offer}/details': say('修改权益说明', 'Describe offer'),
  'POST /v1/photos/{digest}/remove': say('撤下照片', 'Take down photograph'),
  'POST /v1/offers/{offer}/codes': say('导入券码', 'Import codes for'),
  'POST /v1/offers/{offer}/codes/withdraw': say('撤回券码', 'Withdraw the codes of'),
});

/** `points=500 roles=clerk,data` and the like. */
export function detailsText(details: string): string {
  const names: Record<string, string | undefined> = {
    points: say('积分', 'Points'),
    points_added: say('补发积分', 'Points added'),
    points_taken: say('扣回积分', 'Points taken back'),
    places: say('获奖名次', 'Winning places'),
    units: say('件数', 'Units'),
    budget: say('预算积分', 'Budget in points'),
    price: say('所需积分', 'Price in points'),
    stock: say('库存', 'Stock'),
    restock: say('补充库存', 'Stock added'),
    replaces: say('替换交付单', 'Replaces delivery'),
    phone: say('删除手机号', 'Phone numbers deleted'),
    pooling: say('撤回归集授权', 'Pooling consents ended'),
    links: say('解除绑定', 'Links ended'),
    staff: say('员工编号', 'Staff number'),
  };
  const describe = (detail: string): string => {
    const [name = '', value = ''] = detail.split('=');
    if (name === 'roles') return rolesText(value.split(',') as Role[]);
    if (name === 'month') return monthName(value);
    if (name === 'until')
      return `${sayRides('计分截至', 'Rides count until')} ${time(Number(value) * 1000)}`;
    return `${names[name] ?? name} ${count(value)}`;
  };
  return details.split(' ').map(describe).join(' · ');
}

/** `case 17` and the like. */
export function groundText(ground: string | null): string {
  const [word = '–', number = ''] = ground?.split(' ') ?? [];
  const words: Record<string, string | undefined> = {
    case: say('工单', 'Case'),
    approval: say('复核工单', 'Approved in case'),
    code: say('服务码', 'Support code'),
    search: say('查找', 'Search'),
  };
  return `${words[word] ?? word} ${number}`;
}
