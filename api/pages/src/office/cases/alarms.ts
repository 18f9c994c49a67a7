// Each kind of alarm in plain words: what happened, and what to do next.
import { say } from '../../text.js';
import { reworded } from '../wording.js';

/** Title, next step, and the section in which it is done. */
type Advice = [title: string, next: string, section?: string];

const forTechnician = (zh: string, en: string): string =>
  say(`请把下面的详情交给技术人员：${zh}`, `Give the details below to your technician: ${en}`);

const gatewayAlarms = (): Record<string, Advice> => {
  const clock = forTechnician(
    '校准网关或节点的时钟。',
    'correct the clock of the gateway or the node.',
  );
  const retries = forTechnician(
    '排除其中的原因后，网关会自动重试。',
    'once the cause is removed, the gateway tries again.',
  );
  const recover = forTechnician(
    '查明需要重做的操作，然后完成恢复。',
    'find out what has to be repeated, and then finish the recovery.',
  );
  const askNodes = forTechnician('联系节点的运维人员。', 'contact the operators of the nodes.');
  return {
    database_failing: [
      say('数据库无法写入', 'The database cannot write'),
      forTechnician(
        '释放磁盘空间、恢复写入权限，或恢复同步备库。',
        'free its disk, make it writable, or bring back a synchronous standby.',
      ),
    ],
    backup_due: [
      say('网关近期没有异盘备份', 'The gateway has no recent backup on another disk'),
      forTechnician('检查备份定时器和备份目录。', 'check the backup’s timer and folder.'),
    ],
    node_missing: [
      say('连不上账本节点', 'No ledger node answers'),
      forTechnician('检查节点和网络。', 'check the nodes and the network.'),
    ],
    trusted_node_missing: [
      say('受信节点不可用，后台任务暂停', 'Jobs wait for a trusted node'),
      forTechnician(
        '恢复受信节点，或暂时信任另一个节点。登录和核销仍可经其他节点办理。',
        'bring it back, or trust another node meanwhile. Logins and sales go on through other nodes.',
      ),
    ],
    proof_failed: [say('节点的回执未通过验证', 'A node’s receipt failed verification'), askNodes],
    node_clock: [say('一个节点的时钟有误', 'One node’s clock is wrong'), askNodes],
    verdict_unproven: [
      say('批次记录与回执不符', 'A batch’s records do not match its receipt'),
      forTechnician(
        '联系节点的运维人员。程序未签署该批次，下次运行时将重试。',
        'contact the node’s operator. The program has not signed the batch, and tries again at its next run.',
      ),
    ],
    gateway_was_away: [
      say('网关停过机', 'The gateway was down'),
      say(
        '只是停机则无需处理。若技术人员还原过快照，请其按手册“恢复网关”一节操作。',
        'An outage needs no action. If your technician restored a snapshot, they follow “Restore a gateway” in the manual.',
      ),
    ],
    database_went_back: [
      say('数据库丢失了最近的数据', 'The database has lost recent data'),
      recover,
    ],
    ledger_went_back: [say('账本丢失了最近的记录', 'The ledger has lost recent entries'), recover],
    recovery_open: [say('数据恢复尚未完成', 'The recovery is not complete'), recover],
    node_diverged: [say('一个节点的记录不一致', 'One node has different entries'), askNodes],
    ledger_diverged: [say('节点缺少已确认的记录', 'The nodes lack confirmed entries'), askNodes],
    ledger_forked: [say('账本出现分叉', 'The ledger has forked'), askNodes],
    ledger_ahead: [say('账本时间超前', 'Ledger time is ahead of the clocks'), askNodes],
    counters_unsaved: [say('网关无法写入文件', 'The gateway cannot write a file'), retries],
    clock_ahead: [say('网关时钟偏快', 'The gateway’s clock is ahead'), clock],
    clock_behind: [say('网关时钟偏慢', 'The gateway’s clock is behind'), clock],
    job_failed: [say('后台任务失败', 'A background job failed'), retries],
    outbox_stuck: [say('有消息发不出去', 'A message cannot be completed'), retries],
    webhook_failed: [
      say('通知未送达贵方系统', 'Your system missed a notification'),
      forTechnician('检查接收方，并核对漏掉的事件。', 'check the receiver, and what it missed.'),
    ],
    peer_failed: [
      say('消息未送达其他成员', 'A message did not reach another member'),
      say('请电话联系该成员，检查其网关。', 'Telephone that member to check its gateway.'),
    ],
    disputes_without_case: [
      say('部分行程异议未生成工单', 'Some disputed rides got no case'),
      say(
        '请电话联系该钱包运营方，询问数量异常的原因。它保留了每条异议的工单，明天可再转交给您。',
        'Telephone that wallet’s operator, and ask why there are so many. It has a case for each, which it can forward tomorrow.',
      ),
    ],
    chat_failed: [
      say('群消息未送达', 'A chat line was not delivered'),
      forTechnician('检查群机器人的地址。', 'check the address of the chat robot.'),
    ],
    daily_limit_near: [
      say('即将达到每日上限', 'A daily limit is near'),
      say(
        '达到上限后，市民的请求会被拒绝。如果用量属实，请技术人员尽快调高上限。',
        'At the limit, citizens are refused. If the use is genuine, have it raised now.',
      ),
    ],
    daily_limit_reached: [
      say('已达每日上限', 'A daily limit was reached'),
      say(
        '如果用量属实，请技术人员调高上限；否则请停用该员工或 API 密钥。',
        'If the use is genuine, have the limit raised. Otherwise disable that person or API key.',
      ),
    ],
    endings_unknown: [
      say('有成员未同步解绑记录', 'A member does not report unlinked cards'),
      say(
        '请电话联系该成员，检查其网关。在此期间行程可能暂缓报送。',
        'Telephone that member to check its gateway. Rides may wait meanwhile.',
      ),
    ],
    links_lost: [
      say('部分绑卡记录丢失', 'Some linked cards were lost'),
      say(
        '通常发生在恢复备份之后。请通知受影响的用户重新绑卡。',
        'This follows a restored backup. Ask the users concerned to link their cards again.',
      ),
    ],
    links_orphaned: [
      say('部分绑卡没有运营方管理', 'Some linked cards have no operator'),
      say(
        '这些卡仍在计分，但用户无法在钱包中解绑。请联系治理成员恢复该运营方或指定承接方，其间可在柜台为用户解绑。',
        'They keep earning, but holders cannot unlink them in a wallet. Ask the governors to restore that operator or name a successor. Meanwhile, unlink cards at the counter on request.',
      ),
    ],
    links_resumed: [
      say('用户已重新绑卡，行程需要补传', 'Cards were linked again, and lack rides'),
      say(
        '请重新提供告警所列日期以来的行程，不会重复计分。',
        'Deliver the rides since the day that the alarm names again. None is paid twice.',
      ),
    ],
    card_moves: [
      say('有卡频繁更换绑定账户', 'A card has moved between accounts too often'),
      say(
        '该次绑定已被拒绝，以防重复领取奖励。持卡人来询时，请核实身份后生成绑定码。',
        'The link was refused, so that the card collects no further bonus. If its holder asks, identify them, and make a linking code.',
      ),
    ],
    key_ending: [
      say('网关密钥即将到期', 'The gateway’s key expires soon'),
      forTechnician('在到期前更换密钥。', 'rotate the key before it expires.'),
    ],
    rules_outdated: [
      say('账本规则过旧，手机被盗的用户可能损失积分', 'Old rules let a stolen phone spend'),
      forTechnician(
        '与其他治理成员一起，表决启用新版规则。',
        'vote for the newest rules, together with the other governors.',
      ),
    ],
    custodian_unlimited: [
      say('托管账户未设每日代办额度', 'Accounts without a key have no daily limit'),
      forTechnician('运行其中的命令，发起提案。', 'open the proposal that they name.'),
    ],
    command_too_old: [
      say('一项操作的结果无法确认', 'The result of an operation is unknown'),
      forTechnician(
        '对照贵方记录核实是否已执行。',
        'check in your own records whether it was done.',
      ),
    ],
    staff_locked: [
      say('员工登录已锁定', 'A staff login is locked'),
      say(
        '密码可能已泄露。请向本人核实，再由管理员重置登录。',
        'The password may be known to others. Ask the person, and have an administrator reset the login.',
      ),
      'staff',
    ],
    login_unavailable: [
      say('用户无法登录', 'Users cannot log in'),
      forTechnician('检查登录服务及其配置。', 'check the login service and its settings.'),
    ],
    text_check_unavailable: [
      say(
        '小组名称无法检测，用户不能创建小组',
        'Names cannot be checked, so users cannot create groups',
      ),
      forTechnician('检查微信接口及其配置。', 'check WeChat’s API and its settings.'),
    ],
    logins_refused: [
      say('用户登录连续被拒', 'Logins were refused many times in a row'),
      say(
        '请自己试登录一次，如需验证手机号也请一并尝试。如果失败，请联系技术人员；否则可能是他人在试探。',
        'Try to log in yourself, with the phone check if there is one. If that fails, call your technician; otherwise a stranger may have tried.',
      ),
    ],
    notices_pruned: [
      say('网关错过了部分账本通知', 'The gateway missed notices of the ledger'),
      say(
        '账户会自动重新读取。请告知技术人员：这些通知不会再推送给贵方系统。',
        'The accounts are read again automatically. Tell your technician that your system will not get those notices.',
      ),
    ],
    recovery_disputed: [
      say('账户找回有争议', 'An account’s recovery is disputed'),
      say(
        '有人对找回提出了异议，账户已冻结，登记机构的后台会收到工单。申请人会凭账户编号联系客服；请核实其身份，把证明材料交给登记机构。争议结束后，工单自动办结。',
        'Somebody objected to the recovery, so the account is frozen, and the registrar’s office gets a case. The claimant will call with the account ID: check their identity, and give the registrar the evidence. This case closes when the dispute ends.',
      ),
    ],
    recovery_contested: [
      say('两人申请同一账户', 'Two people have asked for one account'),
      say(
        '先申请的可能是窃贼，工单到期时它就会获得账户。请在此之前，由保管指令密钥的同事用 tanji account object 阻止，再核实持有人身份。',
        'The first may be a thief’s, and gets the account when this case is due. Before then, have the keeper of the command key stop it with tanji account object, and identify the holder.',
      ),
    ],
    long_freeze: [
      say('账户已冻结 30 天', 'An account has been frozen for 30 days'),
      say(
        '没有人在找回该账户，冻结也不会自行解除。请联系持有人，协助其找回或认领账户；冻结没有依据的，请在用户页面签署解冻。解冻后，工单自动办结。',
        'Nobody is recovering it, and no freeze ends by itself. Contact the holder, and help them recover or claim it. If the freeze has no ground, sign a thaw from the user’s page. This case closes with the freeze.',
      ),
    ],
    service_key_stolen: [
      say('网关的密钥正被他人使用', 'Somebody else uses the gateway’s key'),
      say(
        '请技术人员立即吊销并更换该密钥。每个受影响的账户另有一张工单。',
        'Have your technician revoke and replace that key now. Each affected account has a case of its own.',
      ),
    ],
    recovery_foreign: [
      say('账户被他人添加了密钥', 'A stranger has added a key to an account'),
      say(
        '这次认领或找回不是网关发出的，网关已申请冻结账户。请核实持有人身份，用指令密钥为其找回账户。他人的密钥失效之前，不要解冻。',
        'The gateway did not send this claim or recovery, so it freezes the account. Identify the holder, and recover the account for them with the command key. Do not thaw it while the stranger’s key is valid.',
      ),
    ],
    recovery_forgotten: [
      say(
        '恢复备份后，一次认领或找回无法核实',
        'A claim or recovery is not in the restored backup',
      ),
      say(
        '它很可能是网关在丢失的时段内发出的，因此账户没有冻结。如果网关的密钥可能已泄露，请向持有人核实，或冻结账户。',
        'The gateway probably sent it in the lost period, so the account is not frozen. If the gateway’s key may be stolen, ask the holder, or freeze the account.',
      ),
    ],
    staff_uploads: [
      say('员工上传的文件待主管查看', 'Uploads of staff wait for a manager’s review'),
      say(
        '文件可以虚构出行，其预览也会透露某张卡当时是否在乘车。请上传者以外的主管核对下列文件是否确有必要，尤其是很小或已放弃的文件。',
        'A file can invent rides, and its preview shows whether a card was riding at that time. A manager other than the sender checks that each file below was needed, above all small or discarded ones.',
      ),
    ],
    registrar_unreachable: [
      say('争议账户未能转交登记机构', 'No registrar has heard of a dispute'),
      say(
        '请技术人员确认双方的网关都在运行，且已在 peers 中互相列出。在此之前，请把争议工单中的账户人工转交登记机构。',
        'Have your technician check that both gateways run, and list each other under peers. Meanwhile, send the registrar the accounts of the open disputes yourself.',
      ),
    ],
    ruling_overdue: [
      say('账户争议的裁定已逾期', 'A ruling on a disputed account is overdue'),
      say(
        '裁定前，持有人无法使用账户。请登记机构尽快办理下列工单。',
        'The holder cannot use the account until the ruling. The registrar must decide the cases named below.',
      ),
    ],
    freeze_not_renewed: [
      say('账户未能续冻', 'A freeze could not be renewed'),
      say(
        '本账本的规则较旧，冻结会到期，网关正在重试续冻。请技术人员查看下列原因，并请治理成员表决启用最新规则。',
        'Freezes run out under this ledger’s older rules, and the gateway keeps trying to renew this one. Show your technician the cause below, and ask the governors to activate the newest rules.',
      ),
    ],
    suspension_refused: [
      say('封禁或解除封禁未能生效', 'A suspension or its lifting failed'),
      say(
        '账本拒绝了已批准的申请。请查看该用户的状态，再重新申请。',
        "The ledger refused the approved request. Check the account's state, and request it again.",
      ),
    ],
    rebinding_not_frozen: [
      say('换绑中的账户未能冻结', 'An account being rebound was not frozen'),
      say(
        '请打开详情中的工单，查看用户并冻结账户。',
        'Open the case named below, view the user and freeze the account.',
      ),
    ],
  };
};

const fileAlarms = (): Record<string, Advice> => {
  const advice = (title: string, zh: string, en: string): Advice => [
    title,
    say(zh, en),
    'deliveries',
  ];
  const intended = [
    '如属正常，无需处理；否则请撤回该交付单。',
    'If that was intended, nothing is needed. Otherwise withdraw the delivery.',
  ] as const;
  const replace = [
    '请替换早先的文件；如果两份都对，请采纳。',
    'Replace the earlier file, or accept this one if both are right.',
  ] as const;
  const again = ['请重新报送完整的文件。', 'Deliver the whole file again.'] as const;
  return {
    count_differs: advice(
      say('文件的笔数或校验值不符', 'A file’s count or checksum is wrong'),
      ...again,
    ),
    takes_back: advice(
      say('文件将扣回大量积分', 'A file would take back many points'),
      '请查看预览，再采纳或撤回。',
      'Read the preview, then accept or withdraw it.',
    ),
    same_name: advice(
      say('同名文件缺少原有记录', 'A file of the same name lacks rows'),
      ...replace,
    ),
    number_reused: advice(
      say('不同行程的流水号重复', 'Different rides share a number'),
      '请技术人员在流水号中加入车辆或终端编号，再重新报送。',
      'Ask IT to add the vehicle or terminal to the number, then deliver the rides again.',
    ),
    date_changed: advice(
      say('已有行程换了日期再次报送', 'Known rides came under another date'),
      '如为更正，请先取消原行程再采纳，或替换原文件；如确为另一次出行，请采纳。',
      'If it is a correction, cancel the first rides and accept it, or replace their file. Accept it if they are other rides.',
    ),
    meter_renamed: advice(
      say('同一天的电量换了表号再次报送', 'A known day came under another meter number'),
      '请撤回文件；如确为另一块电表，请采纳。',
      'Withdraw the file, or accept it if that is a second meter.',
    ),
    readings_missing: advice(
      say('电表读数不全', 'Meter readings are missing'),
      '请在报送期限前补报缺少的读数。',
      'Deliver the missing readings before the reporting deadline.',
    ),
    ratio_ignored: [
      say('电量未乘以倍率', 'A transformer ratio was not applied'),
      forTechnician(
        '在映射中设置 meter.ratio，然后重报。',
        'set meter.ratio in the map, and deliver the file again.',
      ),
    ],
    rides_shifted: advice(say('行程整体偏移了几个小时', 'Rides moved by whole hours'), ...replace),
    rides_late: advice(say('文件已过报送期限', 'A file is past the deadline'), ...replace),
    exported_later: advice(
      say('文件的导出时间在未来', 'A file was exported in the future'),
      '请核对导出系统的时钟，再采纳或撤回。',
      'Check the exporting system’s clock, then accept or withdraw it.',
    ),
    file_held: advice(
      say('有文件暂缓，等待决定', 'A file waits for a decision'),
      '请查看预览，再采纳或撤回。',
      'Read the preview, then accept or withdraw it.',
    ),
    few_taken: advice(
      say('文件中被采用的记录很少', 'Few rows of a file were taken'),
      '请核对卡号格式和各列是否有变。',
      'Check whether the card numbers or columns have changed.',
    ),
    rows_invalid: advice(
      say('部分记录被拒收', 'Some rows were rejected'),
      '其余记录已采用。请查看拒收原因，补上别名或更正后重报。',
      'The others were taken. Read the reasons, then add an alias or deliver corrected rows.',
    ),
    rows_stale: advice(
      say('文件中有已被更正的旧数值', 'A file has values that were since corrected'),
      '这些行未采用。如果是旧的导出文件，请撤回。',
      'Those rows did not count. If it is an old export, withdraw it.',
    ),
    rides_impossible: advice(
      say('有行程过快或相互重叠', 'Rides are too fast, or overlap'),
      '这些行程已采用。请核对时间和里程，有误则替换文件。',
      'They were taken. Check times and distances, and replace the file if they are wrong.',
    ),
    status_ignored: [
      say('文件中可能有退款记录', 'A file may contain refunded rides'),
      forTechnician(
        '在映射中筛选状态列，然后重报。',
        'filter the status column in the map, and deliver the file again.',
      ),
    ],
    mode_ignored: [
      say('文件中有其他出行方式', 'A file names other modes of travel'),
      forTechnician(
        '在映射中筛选出行方式列，然后重报。',
        'filter the column of modes in the map, and deliver the file again.',
      ),
    ],
    rows_hidden: advice(
      say('文件中隐藏的行也已计入', 'A file’s hidden rows were taken'),
      '如不应计入，请删除这些行并替换文件。',
      'If they should not count, delete them and replace the file.',
    ),
    distances_skipped: [
      say('里程表中有的行缺少站名', 'Rows of the table of distances lack a station'),
      forTechnician('补全或删除这些行。', 'complete or delete these rows.'),
    ],
    card_format: [
      say('读取的卡号与表格中显示的不同', 'Cards are read otherwise than the sheet shows them'),
      forTechnician(
        '核对绑卡时的写法，再按纯文本导出卡号，或在映射中设置 digits。',
        'check how cards are linked. Then export them as plain text, or set digits in the map.',
      ),
    ],
    card_shape: [
      say('已绑定的号码与文件中的格式不符', 'A linked number is unlike those in the files'),
      forTechnician(
        '核对告警所列的绑定。如系输错，解绑后重新绑定，并补传行程。',
        'check the link that the alarm names. If it is mistyped, end it, link the right number, and deliver its rides again.',
      ),
    ],
    card_damaged: advice(
      say('卡号被表格软件改坏', 'A spreadsheet damaged card numbers'),
      '请把卡号按文本导出，并替换文件。',
      'Export the cards as text, and replace the file.',
    ),
    same_times: advice(
      say('不同行程的时间相同', 'Different rides have the same times'),
      '请把卡号和单号按文本导出，并替换文件。',
      'Export cards and ride numbers as text, and replace the file.',
    ),
    rides_moved: advice(
      say('行程的卡号或时间已变更', 'Rides moved to other cards or times'),
      '如属更正，无需处理；否则请核对卡号和流水号，并替换文件。',
      'A correction needs nothing. Otherwise check cards and ride numbers, and replace the file.',
    ),
    rides_lowered: advice(say('文件调低了已报行程', 'A file lowered reported rides'), ...intended),
    file_repeated: advice(
      say('文件重复报送', 'A file was delivered twice'),
      '不会重复发放积分。请确认是否漏报了应报的文件。',
      'Nothing is paid twice. Check whether another file was meant.',
    ),
    file_unreadable: advice(
      say('文件无法读取', 'A file cannot be read'),
      '请按详情更正后重报；如果格式已变，请技术人员修改映射。',
      'Correct it as described below. If its format has changed, have the map changed.',
    ),
    file_cut_off: advice(say('文件可能不完整', 'A file may be cut off'), ...again),
    file_abandoned: advice(say('未传完的文件已删除', 'An unfinished upload was deleted'), ...again),
    checksum_late: [
      say('校验文件来晚了', 'A checksum came too late'),
      forTechnician(
        '设置 marker，让网关等待校验文件。',
        'set “marker”, so that the gateway waits for it.',
      ),
    ],
    file_stays: [
      say('已读文件无法删除', 'A read file cannot be deleted'),
      forTechnician('允许网关写入该目录。', 'let the gateway write to the folder.'),
    ],
    inbox_unread: [
      say('收件目录中有文件未读取', 'Files in the inbox are unread'),
      forTechnician('排除其中的原因。', 'remove the cause that they name.'),
    ],
    no_rides: advice(
      say('24 小时没有收到行程', 'No rides for 24 hours'),
      '请检查导出是否正常，并补报文件。',
      'Check your export, and deliver the missing files.',
    ),
  };
};

const rideAlarms = (): Record<string, Advice> => {
  const ask = say(
    '请联系核查方，再报送更正后的数据。',
    'Ask the verifier, and deliver corrected values.',
  );
  return {
    event_key_missing: [
      say('缺少行程密钥', 'A key for rides is missing'),
      forTechnician('添加该年度的密钥。', 'add that year’s event key.'),
    ],
    version_ending: [
      say('网关固定使用的版本到期', 'The gateway is tied to a version that ends'),
      forTechnician(
        '在所示时间之前修改设置，否则行程得不到积分。',
        'change the setting by that time, or rides earn nothing.',
      ),
    ],
    factor_missing: [
      say('缺少排放因子', 'An emission factor is missing'),
      say(
        '请发起决议，补上这些日期的因子。行程会等到报送期限为止。',
        'Propose factors that cover those days. The rides wait until their deadline.',
      ),
      'decisions',
    ],
    verifier_silent: [
      say('批次超过一天未核查', 'Batches have had no verdict for a day'),
      say('请联系核查机构。', 'Ask the verifier.'),
    ],
    batch_missing: [
      say('节点上缺少已报送的批次', 'The node lacks a batch that was sent'),
      forTechnician('联系节点的运维人员。', 'ask the operator of the node.'),
    ],
    rides_wrong: [
      say('核查方认定部分行程有误', 'The verifier found wrong rides'),
      say(
        '这些行程没有积分，但仍显示为“可报送”。请向核查方了解是哪几条，再报送更正后的数据。',
        'They earn nothing, although Deliveries lists them as reportable. ' +
          'Ask the verifier which they are, and deliver corrected values.',
      ),
    ],
    correction_refused: [
      say('更正后的行程不予计入', 'Corrected rides earn nothing'),
      say(
        '请向核查方了解撤销原因，无需再次报送。',
        'Ask the verifier why it revoked them. Do not deliver them again.',
      ),
    ],
    batch_rejected: [say('批次被核查方驳回', 'The verifier rejected a batch'), ask],
    batch_lapsed: [
      say('批次逾期未核查', 'A batch was not verified in time'),
      say('请联系核查方，了解未核查的原因。', 'Ask the verifier why it did not decide.'),
    ],
    scene_unknown: [
      say('有行程的场景已不在配置中', 'Rides belong to a removed scene'),
      forTechnician('在报送期限前恢复该场景。', 'restore the scene before their deadline.'),
    ],
    rides_refused: [
      say('账本拒收了行程', 'The ledger refused rides'),
      forTechnician('排除原因后会自动重报。', 'once the cause is removed, they are sent again.'),
    ],
    rides_too_late: [
      say('行程错过了报送期限', 'Rides missed their deadline'),
      say(
        '这些行程不再获得积分。请告知钱包客服，并查明延误原因。',
        'They earn no points. Tell the wallet’s clerks, and find out why they were late.',
      ),
    ],
    impossible_rides: [
      say('批次中有不可能的行程', 'A batch has impossible rides'),
      say(
        '请在核查台查看这些记录，并联系报送方。',
        'Look at those records in the verifier console, and ask the provider.',
      ),
    ],
  };
};

const pointAlarms = (): Record<string, Advice> => ({
  grants_over_budget: [
    say('赠送额度已用完', 'The grant budget is used up'),
    say(
      '赠送积分会等到次日或次月。如需提前，请发起决议提高额度。',
      'Grants wait for the next day or month. To pay sooner, propose a higher budget.',
    ),
    'decisions',
  ],
  grants_held: [
    say('部分赠送积分被暂缓', 'Some grants are held'),
    forTechnician(
      '恢复该 API 密钥，或重新提交属实的赠送。',
      'restore that API key, or repeat the genuine grants.',
    ),
  ],
  grants_need_person: [
    say('赠送积分需要人工签署', 'Grants need a person’s signature'),
    forTechnician('运行其中的命令。', 'run the command that they name.'),
  ],
  reimbursement_due: [
    say('有补偿款待支付', 'A reimbursement is unpaid'),
    say(
      '请财务按当月的付款清单支付。账本不记录补偿款的支付情况，付款后请办结本工单。',
      'Ask finance to pay it from that month’s payment table. The ledger does not record the payment, so close this case afterwards.',
    ),
  ],
  grants_unpaid: [
    say('部分赠送积分未发放', 'Some grants were not paid'),
    say(
      '通常是账户已注销或不存在。涉及补偿的工单会自动重新打开。',
      'Usually the account is closed or unknown. A case with such goodwill is open again.',
    ),
  ],
  grants_refused: [
    say('账本拒绝了赠送积分', 'The ledger refused grants'),
    forTechnician('排除原因后会自动重试。', 'once the cause is removed, the gateway tries again.'),
  ],
  grants_foreign: [
    say('有其他程序以贵方名义赠送积分', 'Another program granted points in your name'),
    say(
      '如果不是贵方员工所为，请立即让技术人员吊销该密钥和批次。',
      'Unless your staff did it, have that key and batch revoked at once.',
    ),
  ],
  grants_missing: [
    say('节点缺少赠送记录', 'The node lacks grants'),
    forTechnician('确认节点是否恢复过备份。', 'find out whether the node was restored.'),
  ],
  verdict_missing: [
    say('节点缺少批次或核查结论', 'The node lacks a batch or its verdict'),
    forTechnician('确认节点是否恢复过备份。', 'find out whether the node was restored.'),
  ],
  grants_restored: [
    say('已从账本恢复赠送记录', 'Grants were restored from the ledger'),
    say(
      '数据库回退后属正常，这些赠送不会重复发放。被停止的活动请重新申请。',
      'This is normal after a restore, and they are not paid again. Request stopped campaigns again.',
    ),
  ],
  campaign_used_up: [
    say('活动预算已用完', 'A campaign’s budget is used up'),
    say('如需继续，请新建活动。', 'To continue, request a new campaign.'),
    'budget',
  ],
  campaign_waits: [
    say('活动积分暂时无法发放', 'A campaign cannot pay'),
    say(
      '请按详情恢复赠送额度，或停止活动。',
      'Restore the grant budget as described below, or stop the campaign.',
    ),
    'budget',
  ],
  pooling_stopped: [
    say('减排量归集已停止', 'Pooling has stopped'),
    forTechnician('检查归集定时任务。', 'check the timer that pools credits.'),
  ],
  pooling_refused: [
    say('减排量归集被拒绝', 'The ledger refuses pooling'),
    forTechnician('在归集日志中查看原因。', "read the reasons in the pooling timer's log."),
  ],
  coupons_low: [
    say('券码不足', 'Coupon codes are running out'),
    say('请上传新的券码。', 'Upload more codes.'),
    'coupons',
  ],
  coupons_restored: [
    say('已跳过售出的券码', 'Sold coupon codes were skipped'),
    say(
      '恢复备份后属正常。这些券码已在用户手中，请勿注销。',
      'This is normal after a restore. Customers hold these codes: do not void them.',
    ),
    'coupons',
  ],
  coupons_missing: [
    say('订单缺少券码', 'An order waits for lost coupon codes'),
    say('请重新导入该权益的券码。', 'Import this offer’s codes again.'),
    'coupons',
  ],
  coupons_failed: [
    say('券码未能上架或重发', 'Coupon codes could not be stocked or resent'),
    say('请按详情排除原因，并核对库存。', 'Remove the cause named below, and check the stock.'),
    'coupons',
  ],
});

const verdictReasons = (): Record<string, string | undefined> => ({
  recomputation: say('复算结果不符', 'its results differ'),
  unreadable: say('无法读取记录', 'its records cannot be read'),
  daily_grams: say('有人单日减排量过高', 'a person saved too much in a day'),
  conflicts: say('重复记录过多', 'many records were reported before'),
  deviation: say('减排量明显偏离往常', 'its savings are unusual'),
  record_resent: say('有误的记录再次报送', 'a wrong record came again'),
  decision_lost: say('人工核查结论已丢失', 'the ledger lost the verdict of people'),
  impossible: say('行程不可能发生', 'its rides are impossible'),
  provider: say('报送方不在名单中', 'its provider is not listed'),
  other_verifier: say('应由其他核查方核查', 'it needs another verifier'),
  objection: say('有成员提出异议', 'a member objects'),
  sample_wrong: say('月度抽查发现错误', 'the monthly sample had an error'),
  sample_missing: say('月度抽查逾期', 'the monthly sample is overdue'),
  review_required: say('需要人工签署', 'people must sign it'),
  refused: say('账本拒绝了核查结论', 'the ledger refused the verdict'),
});

function adviceOn(kind: string): Advice {
  const reason = verdictReasons()[kind.replace(/^verdict_/, '')];
  if (reason) {
    return [
      say(`批次待人工核查：${reason}`, `A batch needs a person: ${reason}`),
      say(
        '请在批次失效前，到核查台作出结论。',
        'Decide it in the verifier console before it lapses.',
      ),
    ];
  }
  const known = { ...gatewayAlarms(), ...fileAlarms(), ...rideAlarms(), ...pointAlarms() };
  return known[kind] ?? [say('其他异常', 'Another alarm'), forTechnician(kind, kind)];
}

export function alarmAdvice(kind: string): Advice {
  const [title, next, section] = adviceOn(kind);
  return [reworded(title), reworded(next), section];
}
