// The HTTP status of every refusal, whether sending again helps, its titles, and what to do about it.
// No other file says this. The codes are in the order in which they are tested.
//
//     final    nothing happened, and the same bytes will be refused again
//     again    the same bytes may succeed later
//     leaf     the ledger recorded the refusal, and the command id is used up
//
// After a change, `tests/refusals.py --write` writes docs/errors.md and the contract. A code is never
// renamed, and never reused for something else.

// --- HTTP
TANJI_CODE(bad_request, 400, final, "请求格式错误", "The request is malformed",
           "The HTTP message itself is broken (framing, header syntax). Fix the client.")
TANJI_CODE(uri_too_long, 414, final, "网址过长", "The URI is too long",
           "A target has at most 2,048 bytes. Shorten it; lists go into the body.")
TANJI_CODE(headers_too_large, 431, final, "请求头过大", "The header fields are too large",
           "At most 16 KiB and 64 fields. Remove cookies and other extras.")
TANJI_CODE(request_timeout, 408, again, "请求超时", "The request came too slowly",
           "Send it again, faster or in smaller batches.")
TANJI_CODE(unknown_endpoint, 404, final, "接口不存在", "There is no such endpoint",
           "Compare the path with `/v1/openapi.json`.")
TANJI_CODE(method_not_allowed, 405, final, "不支持该方法",
           "The endpoint does not support this method", "`Allow` lists the methods of that path.")
TANJI_CODE(not_acceptable, 406, final, "无法提供该格式",
           "The reply is not available in that format",
           "Ask for a media type that the contract lists.")
TANJI_CODE(unsupported_media_type, 415, final, "不支持的内容类型",
           "The content type is not supported",
           "Send the content type that the contract lists for that path.")
TANJI_CODE(too_large, 413, final, "内容过大", "The body is too large",
           "The body is over the limit of its path. Split it.")
TANJI_CODE(query_invalid, 400, final, "查询参数无效", "A query parameter is invalid",
           "`errors[].pointer` or the detail names the parameter.")
TANJI_CODE(cursor_invalid, 400, final, "游标无效", "The cursor is invalid",
           "Begin the list again; a cursor belongs to one query.")
TANJI_CODE(draining, 503, again, "节点正在停机", "The node is shutting down",
           "Go to another node, or wait for this one.")
TANJI_CODE(overloaded, 503, again, "系统繁忙", "The node is overloaded",
           "Wait `Retry-After` seconds and send the same bytes.")
TANJI_CODE(rate_limited, 429, again, "请求过于频繁", "Too many requests were sent",
           "Wait `Retry-After` seconds; the bucket is named in the detail.")
TANJI_CODE(authentication_required, 401, final, "需要身份凭证", "A credential is needed",
           "Send `Authorization: Bearer` with a member token or a read grant.")
TANJI_CODE(token_invalid, 401, final, "令牌无效", "The token is invalid",
           "Ask the node’s operator for a new token.")
TANJI_CODE(grant_invalid, 401, final, "授权无效", "The read grant is invalid",
           "Make a new grant with `tanji grant`; a key of that account or member has to sign it.")
TANJI_CODE(grant_expired, 401, final, "授权已过期", "The read grant has expired",
           "A grant lives 15 minutes at most. Make a new one.")
TANJI_CODE(forbidden, 403, final, "无权访问", "The credential does not allow this",
           "The credential is valid, but not for this object.")

// --- the node
TANJI_CODE(no_leader, 503, again, "暂无主节点", "There is no leader at the moment",
           "Wait `Retry-After` seconds and send the same bytes.")
TANJI_CODE(behind, 503, again, "尚未同步到该位置", "This node has not applied that block yet",
           "The node has not applied that index. Wait, or ask for less.")
TANJI_CODE(storage_full, 503, again, "存储空间不足", "The node is low on disk space",
           "The operator has to free disk space. Until then the node only answers reads.")
TANJI_CODE(uncertifiable, 503, again, "暂不能共同签名", "Members disagree, so writes are refused",
           "Members got different results. Writes are refused until the operators have found out "
           "why.")
TANJI_CODE(quarantined, 503, again, "节点已隔离", "This node is quarantined",
           "This node no longer takes part. Use another one.")
TANJI_CODE(rules_not_known, 409, again, "部分节点尚不支持该规则",
           "Some nodes do not know these rules",
           "The detail names the nodes that have to be upgraded; then send the same bytes.")
TANJI_CODE(records_missing, 503, again, "本节点缺少旧批次的记录",
           "This node lacks the records of an old batch",
           "The node asks the others for them: send the same bytes again in a minute. If nobody "
           "has them, the detail names the member that does, and its operator [puts them "
           "back](operating/recovery.md#missing-records).")
TANJI_CODE(stopped_at_block, 503, again, "本节点停在某个区块", "This node is stopped at a block",
           "Use another node. Operators run [`tanjid stuck`](operating/recovery.md#crash-loops).")
TANJI_CODE(left_out, 503, again, "暂不受理此类命令", "Commands of this kind are left out for now",
           "The operators keep them out until they have installed a corrected program "
           "([`consensus.leave_out`](operating/recovery.md#crash-loops)), or a "
           "[successor](operating/restore.md#successor-ledger) waits for the account's operator. "
           "Send the same bytes later.")
TANJI_CODE(not_found, 404, final, "未找到", "There is no such object", "Check the id.")
TANJI_CODE(erased, 410, final, "已依法删除", "The content was erased at the subject's request",
           "The content was erased as the law demands. Its digests can still be proven.")
TANJI_CODE(pruned, 410, final, "已归档", "This node no longer keeps data that old",
           "Ask a node that keeps older blocks.")
TANJI_CODE(withheld, 451, final, "内容已屏蔽", "A registrar has withheld this entry's text",
           "Read the masked entry at /v1/leaves/{n}. Registrars and verifiers can get the original.")
TANJI_CODE(not_certified, 409, again, "尚未完成联署", "This is not certified yet",
           "Ask again in a moment, or accept a committed receipt.")
TANJI_CODE(outcome_unknown, 503, again, "结果未知，请用相同内容重试",
           "The outcome is unknown: send the same bytes again",
           "Send the very same bytes again: a command id is executed once.")
TANJI_CODE(internal, 500, final, "内部错误", "An internal error occurred",
           "Give the operator the trace id. Nothing was executed by this request.")
TANJI_CODE(payload_type_unknown, 400, final, "载荷类型未知", "The payload type is unknown",
           "The payload type of a command is `application/vnd.tanji.command+json`.")
TANJI_CODE(idempotency_key_mismatch, 400, final, "幂等键不一致",
           "Idempotency-Key is not the command's id",
           "`Idempotency-Key` may be left out; if sent, it is the command id.")
TANJI_CODE(path_mismatch, 422, final, "路径与内容不符", "The path and the payload do not match",
           "The path names another type or object than the signed payload.")

// --- every command
TANJI_CODE(command_malformed, 400, final, "命令格式错误",
           "The command or its envelope is malformed",
           "`errors[].pointer` leads to the first fault of the payload, record or envelope.")
TANJI_CODE(command_too_large, 413, final, "命令过大", "The command is too large",
           "A stored command has 40,000 bytes at most, a batch 10,000 records and 4 MiB.")
TANJI_CODE(command_type_unknown, 400, final, "命令类型未知", "The command type is unknown",
           "`tanji send` and the contract list the types of this version.")
TANJI_CODE(command_too_old, 410, final, "命令早于历史保留期，结果未知",
           "The command is older than the history horizon, and its outcome is unknown",
           "Do not sign it again: it may have run. Look for it in your own records or in the archive.")
TANJI_CODE(wrong_ledger, 422, final, "账本不符", "The command is for another ledger",
           "The payload names another ledger. Compare with `GET /v1/ledger`.")
TANJI_CODE(id_reused, 409, final, "命令编号已被使用", "This id belongs to another command",
           "Make a new id for the new command; the old one belongs to other bytes.")
TANJI_CODE(signature_missing, 403, final, "缺少签名", "The signature is missing",
           "Sign the payload.")
TANJI_CODE(key_unknown, 403, final, "密钥未登记", "The key is not registered",
           "The key is not registered on this ledger.")
TANJI_CODE(signature_invalid, 403, final, "签名无效", "The signature is invalid",
           "The signature is over PAE(payload type, payload), not over the payload alone.")
TANJI_CODE(command_expired, 422, leaf, "命令已过期", "The command has expired",
           "Sign it again with a later `not_after` and a new id.")
TANJI_CODE(not_after_too_far, 422, leaf, "有效期过长", "The command is valid for too long",
           "`not_after` is at most seven days after ledger time.")
TANJI_CODE(key_revoked, 403, leaf, "密钥未生效或已吊销", "The key is not valid now",
           "Sign with a key that is valid at ledger time.")
TANJI_CODE(member_suspended, 403, leaf, "成员已暂停", "The member is suspended",
           "The member has to be restored first.")
TANJI_CODE(signatures_insufficient, 403, leaf, "缺少所需签名", "A required signature is missing",
           "Another signer is needed. [Rules](rules.md) lists the signers of each command.")
TANJI_CODE(role_missing, 403, leaf, "签名者无此权限", "The signer does not have the required role",
           "The signer does not have that role for that scope.")
TANJI_CODE(amount_overflow, 422, leaf, "数额溢出", "The amount is out of range",
           "A counter would leave its bounds. Use a smaller amount.")

// --- objects
TANJI_CODE(scheme_unknown, 404, leaf, "机制不存在", "There is no such scheme",
           "`GET /v1/schemes` lists them.")
TANJI_CODE(methodology_unknown, 404, leaf, "方法学不存在", "There is no such methodology",
           "Check the version after `@`, or publish it first.")
TANJI_CODE(factor_set_unknown, 404, leaf, "因子集不存在", "There is no such factor set",
           "Check the version after `@`, or publish it first.")
TANJI_CODE(programme_unknown, 404, leaf, "积分计划不存在", "There is no such programme",
           "`GET /v1/programmes` lists them; `null` awards nothing.")
TANJI_CODE(member_unknown, 404, leaf, "成员不存在", "There is no such member",
           "`GET /v1/members` lists them.")
TANJI_CODE(account_unknown, 404, leaf, "账户不存在", "There is no such account",
           "Open the account first.")
TANJI_CODE(batch_unknown, 404, leaf, "批次不存在", "There is no such batch",
           "Check the id; a refused submission made no batch.")
TANJI_CODE(class_unknown, 404, leaf, "类别不存在", "There is no such class",
           "Nothing was ever issued in that class.")
TANJI_CODE(offer_unknown, 404, leaf, "权益不存在", "There is no such offer",
           "An offer is named `merchant.slug`: `GET /v1/offers`.")
TANJI_CODE(redemption_unknown, 404, leaf, "兑换不存在", "There is no such redemption",
           "A redemption has the id of the command that reserved it; a refused one made none.")

// --- documents
TANJI_CODE(methodology_invalid, 422, leaf, "方法学无效", "The methodology is invalid",
           "`reason`: document_malformed, source_missing, unit_mismatch, too_complex, "
           "may_overflow, factor_out_of_bounds, vector_failed. `tanji check` says it offline.")
TANJI_CODE(factor_set_invalid, 422, leaf, "因子集无效", "The factor set is invalid",
           "`reason`: document_malformed, source_missing, unit_mismatch, duplicate_row, "
           "factor_out_of_bounds. `tanji check` says it offline.")
TANJI_CODE(status_not_accepted, 422, leaf, "该来源等级不被接受",
           "The scheme does not accept sources of this status",
           "The scheme accepts other source statuses.")
TANJI_CODE(version_not_next, 409, leaf, "版本不连续", "This is not the next version",
           "Versions go up by one, from 1.")
TANJI_CODE(owner_changed, 409, leaf, "所有者不符", "The programme has another owner",
           "Under rules 2, the governors first end the role of the old owner.")

// --- accounts
TANJI_CODE(account_exists, 409, leaf, "账户已存在", "The account already exists",
           "Choose another account id.")
TANJI_CODE(key_exists, 409, leaf, "密钥已被使用", "The key is already registered",
           "A key belongs to one holder only. Make a new one.")
TANJI_CODE(key_not_proven, 422, leaf, "密钥未证明持有", "A listed key did not sign",
           "Every key that is listed signs the same envelope.")
TANJI_CODE(key_limit, 422, leaf, "密钥过多", "The account has too many keys",
           "An account has at most three keys, and a member 16.")
TANJI_CODE(account_closed, 409, leaf, "账户已关闭", "The account is closed",
           "Its id and keys are used up. Open another account.")
TANJI_CODE(account_frozen, 409, leaf, "账户已冻结", "The account is frozen",
           "The detail says until when. Its custodian can thaw it, or lift its suspension.")
TANJI_CODE(change_open, 409, leaf, "密钥变更进行中", "A change of keys is under way",
           "Wait until it takes effect, or stop it with `account.object`.")
TANJI_CODE(change_unknown, 404, leaf, "没有此类密钥变更", "There is no such change of keys",
           "Nothing is under way that this command could stop or decide.")
TANJI_CODE(key_not_found, 404, leaf, "密钥不存在", "There is no such key",
           "`GET /v1/members/{member}` lists the keys of a member.")
TANJI_CODE(last_key, 409, leaf, "不能移除最后一个密钥", "The last key cannot be removed",
           "Add another key first.")
TANJI_CODE(settler_not_independent, 403, leaf, "裁定方不独立", "The registrar is not independent",
           "The registrar that decides may not be the account’s custodian, nor the buyer of a "
           "venue’s credits.")
TANJI_CODE(account_not_empty, 409, leaf, "账户尚有余额", "The account is not empty",
           "`reason`: holds, credits, points.")

// --- members and decisions
TANJI_CODE(rules_not_next, 409, leaf, "规则版本不连续", "These are not the next rules",
           "Rules go up by one.")
TANJI_CODE(time_invalid, 422, leaf, "时间超出范围", "The time is out of range",
           "The detail says which times are possible.")
TANJI_CODE(proposal_unknown, 404, leaf, "提案不存在", "There is no such proposal",
           "`GET /v1/proposals` lists them.")
TANJI_CODE(proposal_closed, 409, leaf, "提案已结束", "The proposal is closed",
           "It was decided, withdrawn, or has expired. Open another one.")
TANJI_CODE(proposal_limit, 409, leaf, "未决提案过多", "The member has too many open proposals",
           "Withdraw one, or wait until the others have voted.")
TANJI_CODE(action_invalid, 422, leaf, "提案内容无效", "The action of the proposal is invalid",
           "`errors[].pointer` leads to the fault. Only decisions of governors can be proposed.")
TANJI_CODE(member_exists, 409, leaf, "成员已存在", "The member already exists",
           "Choose another name. That of a removed member stays used.")
TANJI_CODE(member_state, 409, leaf, "成员状态不符", "The member is in the wrong state for this",
           "`GET /v1/members/{member}` shows its state.")
TANJI_CODE(member_in_use, 409, leaf, "成员尚有职责", "The member still has duties",
           "`reason`: node, registrar, programme, successor. Give them to somebody else first.")
TANJI_CODE(last_governor, 409, leaf, "不能失去最后的治理成员", "Nobody would be left who can decide",
           "Another member needs a valid governor key first.")
TANJI_CODE(role_unknown, 404, leaf, "没有该角色", "The member does not have this role",
           "`GET /v1/members/{member}` lists its roles with their scopes.")
TANJI_CODE(key_invalid, 422, leaf, "密钥用途无效", "The key cannot have this purpose",
           "A shop has no governor key.")
TANJI_CODE(scheme_invalid, 422, leaf, "机制条款无效", "The terms of the scheme are invalid",
           "What a scheme issues cannot change.")
TANJI_CODE(version_withdrawn, 409, leaf, "该版本已撤回", "This version was withdrawn before",
           "A second withdrawal must name an earlier time.")
TANJI_CODE(event_key_exists, 409, leaf, "该年度已有密钥", "The year already has an event key",
           "To replace it, say from when on.")

// --- memberships
TANJI_CODE(membership_open, 409, leaf, "上一成员配置决定尚未完成",
           "The previous membership decision is not completed yet",
           "Wait until `GET /v1/cluster` shows that it is finished. If new nodes cannot catch up, "
           "it is abandoned after a day.")
TANJI_CODE(membership_not_next, 409, leaf, "成员配置已变",
           "The decision is not based on the newest membership",
           "`base` is the newest of `GET /v1/memberships`.")
TANJI_CODE(node_not_next, 409, leaf, "节点编号不连续", "This is not the next node number",
           "Numbers go up by one and are never reused.")
TANJI_CODE(node_unknown, 404, leaf, "节点不在成员配置中", "The node is not in the membership",
           "Only a learner can be promoted, and only a voter or learner removed.")
TANJI_CODE(membership_invalid, 422, leaf, "成员配置无效", "The membership is invalid",
           "`reason`: no_voters, too_few_voters, too_many_voters, too_many_learners, member_twice, "
           "nothing_changes.")

// --- blocks of chains
TANJI_CODE(observation_too_early, 409, leaf, "记录过早", "It is too early to record another block",
           "A node records at most one block of a chain in half an hour.")
TANJI_CODE(observation_not_newer, 409, leaf, "区块并非更新",
           "The block is not newer than the last one",
           "The node has already recorded this block of the chain, or a later one.")

// --- activities
TANJI_CODE(methodology_not_valid, 409, leaf, "方法学不在有效期",
           "The methodology is not valid in that period",
           "The period has to be within the methodology’s validity.")
TANJI_CODE(factor_set_superseded, 409, leaf, "因子集已更新", "The factor set has been superseded",
           "Use the current set; the one before is accepted 30 days more.")
TANJI_CODE(obligation_overdue, 409, leaf, "补偿义务逾期", "An obligation is overdue",
           "Pay with `credit.cancel`, then submit.")
TANJI_CODE(period_too_old, 409, leaf, "超过报送期限", "The period was reported too late",
           "The methodology’s `report_within_days` have passed, or the period is behind the history horizon.")
TANJI_CODE(digest_mismatch, 422, leaf, "摘要不符", "The digest does not match the document",
           "The digest in the header is not that of the published document.")
TANJI_CODE(programme_not_applicable, 422, leaf, "积分计划不适用",
           "The programme does not cover this scheme or provider",
           "The programme’s `schemes` or `earners` do not include this scheme or provider. "
           "Grants need a programme in which the member has a budget; a shop cannot have one.")
TANJI_CODE(region_not_covered, 422, leaf, "地区不适用", "The methodology does not cover the region",
           "The header’s region is outside the methodology’s region.")
TANJI_CODE(period_invalid, 422, leaf, "时段无效", "The period is invalid",
           "Start before end, end not in the future, both in one local year. From rules 3 on, the "
           "end may be in the next one if a record with an event ends there. Version 2 of a batch "
           "has whole days. With the reason `rate_changes`, cut the batch at the day that the "
           "detail names.")
TANJI_CODE(records_root_mismatch, 422, leaf, "记录根不符",
           "The records do not match the signed root",
           "The records are not the ones that were signed.")
TANJI_CODE(batch_totals_mismatch, 422, leaf, "合计不符", "The totals do not match the records",
           "Count, sums or `reduction_ug` differ from the recomputation: `tanji recompute`.")
TANJI_CODE(record_invalid, 422, leaf, "记录无效", "A record is invalid",
           "`index` and `reason`: account_unknown, in_future, region_not_covered, outside_period, "
           "source_kind, input_out_of_range, key_value, quality; in a correction also erased, "
           "not_in_batch.")
TANJI_CODE(factor_missing, 422, leaf, "缺少因子", "There is no factor for a record",
           "The factor set has no row for that record, or the factor is above the declared "
           "maximum.")
TANJI_CODE(activity_conflict, 409, leaf, "没有可计入的行为", "Every record was counted before",
           "Do not report it again. The conflict receipts name the records that were first.")
TANJI_CODE(batch_state, 409, leaf, "批次状态不符", "The batch is in the wrong state for this",
           "The batch is not in a state that allows it: `tanji show batch ID`.")
TANJI_CODE(attestation_too_early, 409, leaf, "尚在公示期", "It is too early to accept the batch",
           "Wait until `settle_days` have passed.")
TANJI_CODE(revocation_too_late, 409, leaf, "超过更正期限", "It is too late to revoke the batch",
           "The scheme’s `correction_days` have passed.")
TANJI_CODE(verifier_not_independent, 403, leaf, "核查机构不独立", "The verifier is not independent",
           "A verifier may not attest a batch that its own member or an affiliate provides or "
           "sponsors.")
TANJI_CODE(index_invalid, 422, leaf, "序号无效", "A record index is out of range or not counted",
           "An index is out of range, the record no longer counts, or no record would be left.")
TANJI_CODE(sample_incomplete, 422, leaf, "抽样不足", "Too few records were sampled",
           "Check more records: `GET /v1/activities/{batch}/sample` names them.")
TANJI_CODE(review_required, 422, leaf, "需要人工核查", "The scheme requires a review by people",
           "Attest with the method `sample` or `all`, or ask the governors to allow `program` with "
           "`scheme.review`.")
TANJI_CODE(draw_key_missing, 409, leaf, "缺少抽样密钥", "The verifier has no draw key for this batch",
           "Add one with `tanji key draw`. It counts for batches that come later. This batch "
           "needs a method without a sample, or another verifier.")
TANJI_CODE(draw_not_proven, 422, leaf, "抽样未经证明", "The draw of the sample is not proven",
           "Sign the verdict with `tanji attest` or on the verifier’s desk, which make the proof.")
TANJI_CODE(too_many_wrong, 409, leaf, "错误记录过多", "Too many drawn records are wrong",
           "Reject the batch. Or look at every record that counts, and leave out the wrong ones.")
TANJI_CODE(crowd_too_small, 409, leaf, "人数过少", "Too few people are behind the figures",
           "Send the records together with those of more days or districts. `reason` is `accounts` "
           "or `half`: one account has more than half.")
TANJI_CODE(budget_exceeded, 409, leaf, "超出赠送额度", "The grants exceed the member’s budget",
           "`reason` is `day` or `month`. The batch waits: attest it again when the next period "
           "begins, or after the governors have raised the budget.")

// --- credits
TANJI_CODE(transfer_not_allowed, 422, leaf, "不允许转让", "This transfer is not allowed",
           "Transfers go between two different members’ accounts.")
TANJI_CODE(recipient_not_allowed, 422, leaf, "接收方不符", "This recipient is not allowed",
           "`assign` goes to a member, `donate` to a venue that is not closing.")
TANJI_CODE(insufficient_credits, 409, leaf, "减排量不足", "There are not enough credits",
           "Only what is held can be spent: `tanji show account`.")
TANJI_CODE(obligation_outstanding, 409, leaf, "尚有补偿义务", "The holder still has an obligation",
           "Pay with `credit.cancel` first. A member that owes in a scheme cannot transfer or "
           "retire there.")
TANJI_CODE(obligation_exceeded, 409, leaf, "超过补偿义务", "The amount is more than what is owed",
           "Cancel no more than is owed: `GET /v1/obligations`.")

// --- offers, redemption
TANJI_CODE(offer_exists, 409, leaf, "权益已存在", "The offer already exists",
           "Choose another slug, or revise the offer.")
TANJI_CODE(offer_limit, 409, leaf, "权益过多", "The merchant has too many offers",
           "At most 1,000 open offers a merchant. Close some.")
TANJI_CODE(offer_closed, 409, leaf, "权益已关闭", "The offer is closed",
           "A closed offer stays closed. Publish another one.")
TANJI_CODE(merchant_not_accepted, 403, leaf, "权益方未被接受",
           "The programme does not accept this merchant",
           "The programme’s `merchants` do not include this member.")
TANJI_CODE(offer_invalid, 422, leaf, "权益条款无效", "The terms of the offer are invalid",
           "The price is at least 1. The offer opens before it closes and closes in the future. "
           "Only limited stock can be restocked.")
TANJI_CODE(offer_not_open, 409, leaf, "不在兑换时间", "The offer is not open now",
           "It is closed, or now is outside `opens_at` … `closes_at`.")
TANJI_CODE(offer_limit_reached, 409, leaf, "超出限兑次数",
           "The account has reached the limit of the offer",
           "The account has used its limit. Wait for the next day or month, or release a "
           "reservation.")
TANJI_CODE(offer_cooldown, 409, leaf, "冷却中", "It is too soon after the last reservation",
           "Wait until `cooldown_s` have passed since the account’s last reservation, even if it "
           "was released.")
TANJI_CODE(out_of_stock, 409, leaf, "库存不足", "The offer is out of stock",
           "Wait until it is restocked, or take another offer.")
TANJI_CODE(insufficient_points, 409, leaf, "可用积分不足", "There are not enough points",
           "The detail says how many are usable. Pending, held and expired points are not.")
TANJI_CODE(amount_invalid, 422, leaf, "数量或时长超出范围",
           "The quantity or the hold time is out of range",
           "`quantity` is 1..`quantity_max`, `hold_s` 60..`hold_s_max` of the offer.")
TANJI_CODE(price_changed, 409, leaf, "价格已变", "The price has changed",
           "`points` has to be the current price × quantity. Show the user the new price.")
TANJI_CODE(reservation_expired, 409, leaf, "预留已过期", "The reservation has expired",
           "Ledger time has passed `hold_until`. Reserve again.")
TANJI_CODE(redemption_state, 409, leaf, "兑换状态不符",
           "The redemption is in the wrong state for this",
           "`GET /v1/redemptions/{id}` shows its state and steps.")
TANJI_CODE(exceeds_reserved, 409, leaf, "超过预留积分",
           "The points are more than what was reserved",
           "Confirm at most the points that are held.")
TANJI_CODE(voucher_reused, 409, leaf, "兑换券已被使用", "The voucher commitment was used before",
           "Every voucher has a commitment of its own. Make a new one.")
TANJI_CODE(refund_closed, 409, leaf, "已过退款期", "The refund period is over",
           "`refund_days` have passed since the confirmation.")
TANJI_CODE(refund_exceeds, 409, leaf, "退款超额", "The refund is more than what was confirmed",
           "Refund at most what was confirmed and not refunded yet.")
TANJI_CODE(refund_limit_reached, 409, leaf, "超出收银端当日退款限额",
           "The till has reached its daily limit for refunds",
           "Sign the refund with a command key.")
TANJI_CODE(custodian_limit_reached, 409, leaf, "超出托管成员当日限额",
           "The custodian has reached its limit for the day",
           "The detail says when it is free again. Until then a registrar has to sign, too. There is "
           "no limit once the holder has a key of their own that is old enough, or vouched for.")
TANJI_CODE(pickup_missing, 403, leaf, "缺少取货码", "The pickup code is missing",
           "Scan the pickup code that the customer shows. A wallet has to reserve with a "
           "commitment to its pickup secret.")
TANJI_CODE(pickup_wrong, 403, leaf, "取货码不符", "The pickup code is wrong",
           "The code belongs to another redemption, or is not the customer’s. Hand over nothing.")
TANJI_CODE(already_reported, 409, leaf, "已上报", "The till has reported this before",
           "Nothing: this till has reported it before.")
TANJI_CODE(voucher_unknown, 404, leaf, "兑换券不存在", "The voucher does not exist",
           "Check the code. A redemption without a voucher has none to send.")
TANJI_CODE(voucher_used, 409, leaf, "兑换券已使用", "The voucher was used",
           "The detail says when and by which till.")
TANJI_CODE(voucher_unasked, 409, leaf, "无人等待该兑换券", "Nobody waits for this voucher",
           "The holder asks for it first, with `voucher.ask`.")
TANJI_CODE(inventory_invalid, 422, leaf, "排放清单无效", "The inventory is invalid",
           "`reason`: owner, period, factor. With factor, `index` is the line.")
TANJI_CODE(inventory_unknown, 404, leaf, "排放清单不存在", "There is no such inventory",
           "`GET /v1/inventories` lists them.")
TANJI_CODE(inventory_state, 409, leaf, "排放清单状态不符",
           "The inventory is in the wrong state for this",
           "A neutral inventory needs nothing more, and a replaced one is followed by another.")
TANJI_CODE(code_claimed, 409, leaf, "绿证已被使用", "A green certificate was claimed before",
           "Leave out the code that the detail names. `index` is its place in the list.")
TANJI_CODE(inventory_exceeded, 409, leaf, "超出排放清单", "It is more than the inventory can take",
           "The detail says how much is uncovered.")
TANJI_CODE(clearing_unknown, 404, leaf, "清算月不存在", "There is no such clearing month",
           "Check programme, month and members: `tanji clearing`.")
TANJI_CODE(month_open, 409, leaf, "该月尚未结束", "The month is not over",
           "Close it after its last day, in the programme’s time zone.")
TANJI_CODE(clearing_closed, 409, leaf, "该月已关账", "The month is closed",
           "Nothing to do: it cannot change any more.")
TANJI_CODE(clearing_differs, 409, leaf, "关账数据不符", "The figures differ from the ledger",
           "`reason` says which figure: rows, digest, points or value. Read the month again and "
           "sign that.")
TANJI_CODE(payment_exceeds, 409, leaf, "付款超额", "The payment is more than what is owed",
           "Name all closings that it pays, or the part that belongs to these.")
TANJI_CODE(declaration_invalid, 422, leaf, "声明无效", "The declaration is invalid",
           "`reason` names the field: owner, about or replaces.")
TANJI_CODE(declaration_unknown, 404, leaf, "声明不存在", "There is no such declaration",
           "`GET /v1/declarations` lists them.")
TANJI_CODE(declaration_state, 409, leaf, "声明已被替换或撤回",
           "The declaration was replaced or withdrawn", "Name its newest version.")

#undef TANJI_CODE
