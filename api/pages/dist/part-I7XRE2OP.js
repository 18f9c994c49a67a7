import{B as Ce,C as Me,E as ct,F as Ht,G as mt,H as z,I as pt,T as Kt,a as pe,p as at,q as lt,w as Ve}from"./part-Y7PSBGS3.js";import"./part-UIER7S5P.js";import{Ab as Y,B as _e,Bb as Pe,Bc as E,C as De,Cb as ie,D as P,Db as ae,Dc as Se,E as H,Eb as B,Ec as R,F as L,Fb as xe,Fc as _,G as T,Gc as st,Hc as ce,I as O,Lc as Q,M as i,N as oe,Nb as x,Ob as Ye,Oc as nt,Pc as me,Qc as rt,Rc as it,S as ve,Sb as C,T as Ae,U as D,Ub as le,Va as qe,W as We,Wa as S,X as k,Xa as b,Z as F,bb as M,cb as se,d as $,dc as Qe,eb as Je,ec as Ze,fb as I,fc as et,gb as y,gc as tt,hc as N,j as f,jb as ze,kb as Ue,kc as Oe,lc as J,mb as ne,nb as ke,ob as K,p as te,pb as X,qb as Ge,rb as He,sb as Ke,t,tb as q,w,wb as re,x as d,xb as V,y as G,yb as Xe,zb as j,zc as ot}from"./part-XZ2LPZL5.js";$();$();var Xt=()=>[{name:t("区块","Block"),plain:({index:e})=>e},{name:t("时间","Time"),plain:({time:e})=>te(e)},{name:t("记录","Entries"),plain:({count:e})=>e},{name:t("指纹","Digest"),plain:({hash:e})=>e}],Yt=e=>t(`${d(e)} 条记录`,`${d(e)} ${e===1?"entry":"entries"}`);function Qt(){let e=E("v1/blocks"),o=({index:s,time:n,count:r})=>({link:f("blocks",`${s}`),title:t(`第 ${d(s)} 个区块`,`Block ${d(s)}`),below:`${T(n)} · ${Yt(r)}`});return i`<article>
    <h1>${t("区块","Blocks")}</h1>
    <p class="soft">${t("账本按区块写入，每个区块都包含前一区块的哈希。","The ledger is written in blocks. Each has the digest of the one before.")}</p>
    <${ce} name=${t("区块","blocks")} fields=${Xt()} list=${e} row=${o} />
  </article>`}function Zt({id:e}){let{value:o,check:s,problem:n}=b(`v1/blocks/${encodeURIComponent(e)}`);if(!o)return y({check:s,problem:n});let r=Array.from({length:Math.min(o.count,100)},(l,c)=>o.first_leaf+c),a=[{name:t("时间","Time"),shown:T(o.time)},{name:t("记录","Entries"),shown:r.map(l=>i`<a href=${f("leaf",`${l}`)}>${l}</a> `)},{name:t("哈希","Digest"),shown:i`<code>${o.hash}</code>`},{name:t("写入后的账本根哈希","Ledger root after this block"),shown:i`<code>${o.root}</code>`},{name:t("前一区块哈希","Previous block's digest"),shown:i`<code>${o.header?.previous??"–"}</code>`}];return i`<article>
    <h1>${t(`第 ${d(o.index)} 个区块`,`Block ${d(o.index)}`)}</h1>
    <${V} facts=${a} proof=${{leaves:[],isDone:!0,failed:null}} />
  </article>`}function ft({rest:[e]}){return e?i`<${Zt} id=${e} />`:i`<${Qt} />`}$();$();$();function Be(e,o){let s=tt(e,o);return s===null?null:He(K(e.inputs[0]?.unit??"").name,G(s,6,1))}function eo({method:e,typed:o,factors:s}){let n={};for(let{input:a,unit:l,min:c,max:m}of e.inputs){let p=o[a]??"",u=Ge(p,l);if(!p)return i`<p class="soft">${t("输入后，这里显示减排多少克。","Enter an amount to see the grams.")}</p>`;if(u===null||BigInt(u)<BigInt(c)||BigInt(u)>BigInt(m)){let h=[X(c,l),X(m,l)];return i`<p>${t(`请输入 ${h.join(" 到 ")} 之间的数字。`,`Enter a number from ${h.join(" to ")}.`)}</p>`}n[a]=u}let r=Ze(e,Qe(e,n,o),s.set);return i`<p><b>${G(r/1000000n,0,0)} ${t("克","g")} CO₂</b> ${e.caps.length>0&&t("（未计上限）","(before caps)")}</p>`}function ut({method:e,isProven:o}){let[s,n]=oe({}),{value:r,check:a}=S(`newest factors ${e.methodology}`,()=>et(e));if(!r)return i`<div>${a&&i`<${se} check=${a} />`}<${xe} method=${e} factors=${null} /></div>`;let l=Be(e,r.set),c=o&&r.isProven?"checked":"told",m=p=>u=>n({...s,[p]:u.currentTarget.value});return i`<div data-fact data-mark=${c}>
    ${l&&i`<p class="rate">${t("减排量：","Saves ")}<strong>${l}</strong></p>`}
    <form class="filters own" onSubmit=${p=>p.preventDefault()}>
      ${e.inputs.map(({input:p,unit:u,meaning:h})=>i`<label>
          <${B} of=${h} />${K(u).name&&t(`（${K(u).name}）`,` (${K(u).name})`)}
          <input inputmode="decimal" autocomplete="off" maxlength="16" onInput=${m(p)} />
        </label>`)}
      ${e.keys.map(({key:p,values:u,meaning:h})=>i`<label>
          <${B} of=${h} />
          <select onChange=${m(p)}>${u.map(g=>i`<option value=${g}>${ne(g)}</option>`)}</select>
        </label>`)}
    </form>
    <div role="status"><${eo} method=${e} typed=${s} factors=${r} /></div>
    <${xe} method=${e} factors=${r.set} />
    <p><a href=${f("factors",r.ref)}>${t("数据来源","Data sources")}</a> <${M} is=${c} full /></p>
  </div>`}var fe=e=>({verified:t("来源已查证","source verified"),secondary:t("来自二手资料","from secondary sources"),"platform-rule":t("平台自定规则","platform rule")})[e??""]??"–";async function to(e){let{data:o}=await k("v1/factors?limit=500"),s=o.filter(({superseded:a})=>!a),n=await Promise.all(s.map(({ref:a})=>Pe("factors",a))),r=new Map;return await Promise.all(e.map(async({ref:a})=>{let{json:l}=await Pe("methodologies",a);for(let{json:c}of n){let m=oo(l,c);m&&r.set(a,m)}})),r}function oo(e,o){try{return Be(e,o)}catch{return null}}function so({documents:e}){let{value:o}=S(`rates ${e.map(({ref:s})=>s)}`,()=>to(e));return i`<ol class="entries">
    ${e.map(({ref:s,title:n,status:r,superseded:a})=>{let l=n,c=[w(l,s),fe(r),...a?[t("已有新版本","replaced")]:[]];return i`<${R}
        link=${f("methodologies",s)}
        title=${C(s,l)}
        amount=${o?.get(s)}
        below=${c.join(" · ")}
        isOff=${!!a}
      />`})}
  </ol>`}function no(){let{value:e,check:o,problem:s}=b("v1/methodologies?limit=500");return e?i`<article>
    <h1>${t("减排量核算方法","How savings are calculated")}</h1>
    <p class="soft">
      ${t("每种低碳行为都有公开的方法学，发布后不可修改。点击可试算您的减排量。","Each activity has a public methodology, which cannot change once published. Open one to calculate your own savings.")}
    </p>
    ${e.data.length?i`<${so} documents=${e.data} />`:i`<${_} />`}
  </article>`:y({check:o,problem:s})}function ro(e,o,s){let n=e.caps.map(({per:a,window:l,records:c,micrograms:m})=>{let p=a==="account"?t("每个账户","per account"):t("每个人或每台设备","per person or device"),u=l==="day"?t("每天","a day"):t("每月","a month"),h=c===null?`${G(m??0,6,0)} ${t("克","g")}`:`${c} ${t("次","times")}`;return i`<div>${t(`${p}${u}最多 ${h}`,`at most ${h} ${u} ${p}`)}</div>`}),r=s?Y:{};return[{name:t("适用地区","Applies in"),shown:e.regions.map(x).join(t("、",", ")),...r},{name:t("上限","Caps"),shown:n.length?n:t("无","none"),...r},{name:t("依据","Based on"),shown:e.sources.map(({title:a,locator:l})=>i`<div><${B} of=${a} />${t("，",", ")}<${B} of=${l} /></div>`),...r},{name:t("说明","Notes"),shown:i`<${B} of=${e.note} />`,...r},{name:t("公布时间","Published"),shown:o&&L(o.time)},{name:t("编号","Id"),shown:i`<code>${e.methodology}</code>`,...r}]}function io({inputs:e},{inputs:o}){let s=(n,r)=>ke(n)===n?ne(r):ke(n);return e.map(({input:n,unit:r,meaning:a})=>{let l=X(o[n]??"0",r);return e.length>1?`${s(n,a)} ${l}`:l}).join(t("，",", "))}function ao(e,o,s){let n=o.map(l=>io(e,l)),a=n.length>1&&new Set(n).size===1?t(`${n.length} 次 ${n[0]}`,`${n.length} times ${n[0]}`):n.join(t("，加上 "," and "));return t(`${a}，得 ${d(s)} 克`,`${a} ${n.length>1?"give":"gives"} ${d(s)} g`)}var lo=e=>i`<ul>
    ${e.vectors.map(({vector:o,records:s,grams:n})=>i`<li>
        <${B} of=${o} />${t("：",": ")}
        ${Object.entries(n).map(([r,a])=>ao(e,s.filter(({account:l})=>l===r),a)).join(t("；","; "))}
      </li>`)}
  </ul>`;function co({id:e}){let{row:o,proof:s,digest:n}=ae("methodologies",e),{value:r,check:a,problem:l}=ie("methodologies",e,n);if(!r)return y({check:a,problem:l});let c=r.json,m=n?"checked":"told";return i`<article>
    <section>
      <h1 data-fact data-mark=${m}>${w(c.title)}</h1>
      <p class="soft">${fe(c.status)} <${M} is=${m} full /></p>
      <${ut} method=${c} isProven=${!!n} />
    </section>
    <section>
      <h2>${t("算例","Examples")}</h2>
      <div data-fact data-mark=${m}><${lo} ...${c} /></div>
    </section>
    <section>
      <h2>${t("依据和说明","Sources and notes")}</h2>
      <${V} facts=${ro(c,o,!!n)} proof=${s} />
      <details class="opens">
        <summary>${t("签名信息","Signatures")}</summary>
        <${j} proof=${s} indexes=${o?[o.leaf_index]:[]} />
      </details>
    </section>
    <section>
      <h2>${t("相关批次","Batches that use it")}</h2>
      <${Q} filters=${{methodology:e}} least=${10} />
    </section>
  </article>`}function dt({rest:[e]}){return e?i`<${co} id=${e} />`:i`<${no} />`}function $t({rest:[e=""]}){let{row:o,proof:s,digest:n}=ae("factors",e),{value:r,check:a,problem:l}=ie("factors",e,n);if(!r)return y({check:a,problem:l});let{title:c,rows:m,sources:p}=r.json,u=n?"checked":"told",h=g=>p.find(({source:ye})=>ye===g)?.title??g;return i`<article data-fact data-mark=${u}>
    <h1>${w(c)}</h1>
    <p class="soft"><code>${e}</code> <${M} is=${u} full /></p>
    <ol class="entries">
      ${m.map(g=>i`<li>
          <span><${B} of=${g.published} />${g.year&&t(`（${g.year} 年）`,` (${g.year})`)}</span>
          <b class="amount">${Ke(g.value,g.unit)}</b>
          <p><${B} of=${h(g.source)} /> · ${fe(g.status)}</p>
        </li>`)}
    </ol>
    <details class="opens">
      <summary>${t("签名信息","Signatures")}</summary>
      <${j} proof=${s} indexes=${o?[o.leaf_index]:[]} />
    </details>
  </article>`}$();async function mo(){let e=await rt(await qe(),"2000-01",null);return e?.isSigned?{cells:e.cells,titles:Object.fromEntries(e.methodologies.map(({methodology:o,title:s})=>[o,s]))}:null}var ht=(e,o)=>[{name:e,plain:({month:s})=>s??""},{name:t("方法学","Methodology"),plain:({methodology:s})=>s},{name:t("方式","How"),plain:({methodology:s})=>s?w(o[s],s):t("更正","Corrections")},{name:t("地区代码","Region code"),plain:({region:s})=>s??""},{name:t("地区","Region"),plain:({region:s})=>s?x(s):""},{name:t("减排年份","Year of the activity"),plain:({year:s})=>s},{name:t("减排量（克二氧化碳）","Saved (g of CO₂)"),plain:({grams:s})=>s},{name:t("机制","Scheme"),plain:({scheme:s})=>s}];function po({cells:e,titles:o}){let n=[...new Set(e.map(({month:a})=>a??""))].sort().reverse().map(a=>{let l=e.filter(({month:c})=>(c??"")===a);return{name:a,grams:H(l.map(({grams:c})=>c)),ways:[...new Set(l.map(({methodology:c})=>c))]}}),r=n.reduce((a,{grams:l})=>l>a?l:a,0n);return i`<ol class="tally">
    ${n.map(({name:a,grams:l,ways:c})=>i`<li data-fact data-mark="checked">
        <h2>${a?le(a,""):t("未划分到月","No month")}</h2>
        <b class="amount">${De(l,r)} ${_e(r)[1]}</b>
        <p class="soft">${c.map(m=>C(m,o[m])).join(t("、",", "))}</p>
      </li>`)}
  </ol>`}function gt(){let{books:e,hint:o,failed:s,left:n}=me(),{value:r,check:a}=S(`signed ${n>0}`,async()=>n>0?mo():null),l=e?{cells:nt(e),titles:e.titles}:r;return i`<article>
    <section>
      <h1>${t("数据下载","Data downloads")}</h1>
      <p>
        ${t("已公布的减排量，按行为发生月份、场景和地区统计，已扣除公布的更正。无法划分到月或区的部分单独列出。","Published reductions by month of activity, methodology and district, net of published corrections. Amounts without a month or district have their own rows.")}
      </p>
      ${a?i`<${se} check=${a} />`:o}
      ${!e&&!s&&!o&&I()}
      ${l&&i`<p>
          <button onClick=${()=>Se("tanji-by-activity",ht(t("行为发生月份","Month of activity"),l.titles),l.cells)}>
            ${t("下载 CSV","Download CSV")}
          </button>
          ${" "}<${M} is="checked" full />
        </p>
        <${po} ...${l} />`}
      ${e&&i`<p>
        <button onClick=${()=>Se("tanji",ht(t("月份","Month"),e.titles),it(e))}>
          ${t("按公布月份导出","Export by month of publication")}
        </button>
      </p>`}
    </section>
    <section>
      <h2>${t("数据接口","API")}</h2>
      <p>
        ${t("JSON 格式：","The same figures as JSON: ")}<a href="${D()}log/savings/2?from=2000-01">log/savings/2</a>${t("。",". ")}
        ${t("按公布月份统计：","By month of publication: ")}<a href="${D()}v1/savings">v1/savings</a>${t("。",". ")}
        ${t("规则 4 起的公布数：","Only the figures of rules 4: ")}
        <a href="${D()}v1/figures">v1/figures</a>${t("。所有接口见 ",". All others are in ")}
        <a href="${D()}v1/openapi.json"><code>openapi.json</code></a>${t("。",".")}
      </p>
    </section>
  </article>`}$();$();var ue=()=>[["held",t("账户持有","in accounts")],["locked",t("锁定","locked")],["frozen",t("冻结","frozen")],["reserved",t("缓冲储备","buffer")],["retired",t("已注销","retired")],["cancelled",t("已取消","cancelled")],["exported",t("已转出","moved to another register")],["reversed",t("已收回","revoked")]],je=()=>[["available",t("可用","available")],["pending",t("待到账","pending")],["held",t("待领取","reserved")],["frozen",t("冻结","frozen")],["redeemed",t("已兑换","spent")],["expired",t("已过期","expired")],["revoked",t("已收回","revoked")]];function Le(e,o){return e==="issued"||e==="awarded"?t("新发放","new"):(o?je():ue()).find(([n])=>n===e)?.[1]??e}var wt=(e,o)=>i`<div>
    ${e?.map(({unit:s,from:n,to:r,amount:a})=>{let l=o?t(`${d(a)} 积分`,`${d(a)} points`):`${P(a)} (${C(s.split(":")[1]??"")})`;return i`<div>${l}${t("：",": ")}${Le(n,o)} → ${Le(r,o)}</div>`})}
  </div>`;function fo({class:e,region:o,month:s,grams:n,basis:r}){let a={crowd:t("人数已足够，含此前未公布的部分","it covers enough people, and includes what was not published before"),tonnes:t("尚未分区公布的部分，按整吨计","whole tonnes of what is not yet published by district"),venues:t("只涉及场所，不涉及个人","it concerns only venues"),whole:t("整批收回","a whole batch was revoked")},c=[C(e.split(":")[1]??""),o&&x(o),s&&le(s,"")].filter(Boolean).join(t("，",", "));return t(`${P(n)}（${c}）：${a[r]}`,`${P(n)} (${c}): ${a[r]}`)}var uo=()=>t("被拒绝的指令不在此显示内容，全文见回执。","The content of a rejected command is only in its receipt.");function $o({leaf:e}){let{effects:o}=e,s=[];return e.outcome!=="applied"&&s.push({name:t("结果","Outcome"),shown:t("已拒绝，未产生变更","refused, so nothing has changed")}),o?.figures&&s.push({name:t("公布的减排量","Published"),shown:o.figures.map(n=>i`<div>${fo(n)}</div>`)}),o?.replaced&&s.push({name:t("替换的记录","Records replaced"),shown:d(o.replaced.records)}),o?.credits&&s.push({name:t("减排量","Grams"),shown:wt(o.credits,!1)}),o?.points&&s.push({name:t("积分","Points"),shown:wt(o.points,!0)}),s.map(n=>({...n,...Y}))}function ho({leaf:e,body:o}){let{block:s,code:n,reason:r}=e,a=e.class==="open"?o:e.public,l=e.outcome==="applied";return[{name:t("类型","Type"),shown:i`<code>${e.type}</code>`},...l?[]:[{name:t("拒绝原因","Reason"),shown:i`<code>${n} ${r}</code>`}],{name:t("区块","Block"),shown:i`<a href=${f("blocks",`${s}`)}>${s}</a>`},...e.id?[{name:t("指令编号","Command"),shown:i`<code>${e.id}</code>`}]:[],{name:t("公开内容","Public data"),shown:l?i`<pre>${JSON.stringify(a,null,1)}</pre>`:uo()},{name:t("签名密钥","Signed with"),shown:e.signers?.map(c=>i`<div><code>${c}</code></div>`)??"–"}].map(c=>({...c,...Y}))}async function go(e){ot(`${e}.receipt.json`,"application/json",await We(`v1/leaves/${e}/receipt`))}function yt({rest:[e=""]}){let o=Number(e),{value:s,check:n,problem:r}=b(`v1/leaves/${encodeURIComponent(e)}`),a=q(s?[o]:[]);if(!s)return y({check:n,problem:r});let[l]=a.leaves,c=l?.leaf.type??s.value?.type??"",m=l?.leaf.outcome==="applied",p=l&&m?pt(c,l.leaf.effects):[];m&&c==="declaration.file"&&p.push([t("声明详情","The declaration"),f("declarations",`${l.body.withdrawn?l.body.replaces:l.leaf.id}`)]);let u=l?.leaf.time??s.value?.time??0;return i`<article>
    <h1>${z(c,l?.leaf.outcome??s.value?.outcome)}</h1>
    <p class="soft" data-fact data-mark=${l?"checked":"told"}>${t(`第 ${d(o)} 条 · ${T(u)}`,`No. ${d(o)} · ${T(u)}`)}</p>
    ${p.map(([h,g])=>i`<p><a href=${g}>${h}</a></p>`)}
    ${l&&i`<${V} facts=${$o(l)} proof=${a} />`}
    ${l&&i`<details class="opens">
      <summary>${t("查看原文","Raw entry")}</summary>
      <${V} facts=${ho(l)} proof=${a} />
    </details>`}
    <${j} proof=${a} indexes=${[o]} />
    <p class="below">
      <button class="quiet" onClick=${()=>go(o)}>${t("保存回执","Save the receipt")}</button>
      ${o>0&&i`<a class="button quiet" href=${f("leaf",`${o-1}`)}>${t("上一条","Previous")}</a>`}
      <a class="button quiet" href=${f("leaf",`${o+1}`)}>${t("下一条","Next")}</a>
    </p>
  </article>`}$();var Z=50;async function wo(e){let{size:o,history:s}=await k("v1/ledger"),n=e&&/^\d+$/.test(e)?Number(e):Math.max(s?.leaf??0,o-Z);if(n>=o)return{from:o,size:o,leaves:[]};let{data:r}=await k(`v1/leaves?from=${n}&limit=${Z}`);return{from:n,size:o,leaves:r.reverse()}}function yo({batch:e,figures:o,credits:s,points:n}){if(o)return P(o.reduce((a,{grams:l})=>a+BigInt(l),0n));if(e?.grams)return P(e.grams);if(s?.length)return P(s.reduce((a,{amount:l})=>a+BigInt(l),0n));let[r]=n??[];return r?t(`${d(r.amount)} 积分`,`${d(r.amount)} points`):""}function bo({leaf:e}){let{type:o="",time:s=0,outcome:n="",effects:r}=e.value??{},a=n==="refused";return i`<${R}
    link=${f("leaf",`${e.leaf_index}`)}
    title=${z(o,n)}
    amount=${a?"":yo(r??{})}
    below=${t(`第 ${d(e.leaf_index)} 条 · ${T(s)}`,`No. ${d(e.leaf_index)} · ${T(s)}`)}
    isOff=${a}
  />`}function bt({query:e}){let o=e.get("from"),{value:s,check:n,problem:r}=S(`log ${o}`,()=>wo(o));if(!s)return y({check:n,problem:r});let{from:a,size:l,leaves:c}=s,m=p=>`${f("log")}?from=${Math.max(0,p)}`;return i`<article>
    <h1>${t("账本记录","Ledger entries")}</h1>
    <p class="soft">
      ${t(`共 ${d(l)} 条。记录只能追加，不可修改。`,`${d(l)} entries. The ledger is append-only: existing entries cannot be changed.`)}
    </p>
    <ol class="entries">${c.map(p=>i`<${bo} leaf=${p} />`)}</ol>
    <p class="below">
      ${a>0&&i`<a class="button quiet" href=${m(a-Z)}>${t("更早","Earlier")}</a>`}
      ${a+Z<l&&i`<a class="button quiet" href=${m(a+Z)}>${t("更近","Later")}</a>`}
      <a class="button quiet" href=${f("blocks")}>${t("区块","Blocks")}</a>
    </p>
  </article>`}$();$();async function vt(e,o){let s=[];for(let n="";n!==null;){let r=await k(F(e,{...o,limit:500,cursor:n}));s.push(...r.data),n=r.next}return s}var vo=({per_account:e,in_all:o})=>[e.points,e.grams,o.points,o.grams].some(s=>s!==null);async function ko(){let[e,o]=await Promise.all([vt("v1/decisions",{}),vt("v1/proposals",{state:"executed"})]),s=new Map(e.map(({leaf_index:c,time:m})=>[c,m])),n=e.filter(({type:c})=>c==="role.limit").map(async({leaf_index:c})=>({leaf:c,...(await Ue(c)).body})),r=o.filter(({action:c})=>c.type==="role.limit").map(({leaf_index:c,action:m})=>({leaf:c,...m.body})),a=[...await Promise.all(n),...r].sort((c,m)=>c.leaf-m.leaf);return[...new Map(a.map(c=>[c.member,{...c,time:s.get(c.leaf)??0}])).values()].filter(vo)}var de=({points:e,grams:o})=>[e!==null&&t(`${d(e)} 积分`,`${d(e)} points`),o!==null&&P(o)].filter(Boolean).join(t("、"," and "));function Po({of:e}){let o=N(),{value:s,check:n,problem:r}=S("custody limits",ko);if(!s)return Je({check:n,problem:r})||I();let a=s.filter(({member:l})=>!e||l===e);return a.length?i`<div>
    ${a.map(({member:l,leaf:c,time:m,per_account:p,in_all:u})=>i`<p data-custody=${l}>
      ${!e&&i`<b>${J("members",l,o)}</b><br />`}
      ${de(p)&&i`${t("每个账户：","From one account: ")}${de(p)}<br />`}
      ${de(u)&&i`${t("全部账户合计：","From all accounts together: ")}${de(u)}<br />`}
      <a class="soft" href=${f("leaf",`${c}`)}>${t(`${O(m)}决定`,`Decided on ${O(m)}`)}</a>
    </p>`)}
  </div>`:i`<p>${t("未设置额度。","No limit is set.")}</p>`}function Te({of:e=null}){let[o,s]=oe(!1);return i`<details class="opens" data-custody-limits onToggle=${n=>s(n.currentTarget.open)}>
    <summary>${t("托管账户每日代办额度","Daily limits for accounts without a key")}</summary>
    <p class="soft">
      ${t("有些账户没有自己的密钥，例如导入的公交卡，由开户单位代办。超过额度，就要登记机构一起签名。","Some accounts have no key of their own, such as those of imported cards. The member that opened them signs for them. Above the limit, a registrar has to sign, too.")}
    </p>
    ${o&&i`<${Po} of=${e} />`}
  </details>`}var kt=e=>[...new Set(e.flatMap(({scope:o})=>o).map(o=>C(o)))].join(t("、",", ")),xo={operator:()=>t("记账与联署","may run a node and cosign"),provider:e=>t(`报送：${kt(e)}`,`reports: ${kt(e).toLowerCase()}`),verifier:()=>t("数据核查","verifies reported data"),merchant:()=>t("权益兑换","offers rewards"),programme:()=>t("积分发放","awards points"),registrar:()=>t("减排量登记","registers credits"),acquirer:()=>t("商户代结算","settles for small shops")},xt=({roles:e})=>{let o=Date.now();return e.filter(({from:s,until:n})=>(s??0)<=o&&(!n||n>o))},ee=(e,o)=>xt(e).some(({role:s})=>s===o),Pt=({nodes:e})=>e.some(({until:o})=>o===null);function Fe(e,o){let s=xt(e).filter(({role:r})=>r!==o);return[...new Set(s.map(({role:r})=>r))].map(r=>xo[r]?.(s.filter(({role:a})=>a===r))??r)}function Ot({status:e,removed_at:o}){return e==="suspended"?t("已暂停","suspended"):e==="removed"?o?t(`${O(o)}退出`,`left on ${O(o)}`):t("已退出","has left"):""}var Oo=()=>[{name:t("简称","Id"),plain:({member:e})=>e},{name:t("名称","Name"),plain:({name:e,member:o})=>w(e,o)},{name:t("地区","Region"),plain:({region:e})=>x(e)},{name:t("做什么","What it does"),plain:e=>Fe(e).join("; ")},{name:t("状态","State"),plain:({status:e})=>e}],$e=({title:e,rows:o,known:s})=>o.length?i`<section>
        <h2>${e}</h2>
        <ol class="entries">
          ${o.map(n=>i`<${R}
            link=${f("members",n.member)}
            title=${w(n.name,n.member)}
            amount=${Ot(n)}
            below=${Fe(n,s).join(t("；","; "))}
            isOff=${n.status!=="active"}
          />`)}
        </ol>
      </section>`:null;function So(){let e=E(F("v1/members",{limit:500}));if(e.problem)return e.problem;if(!e.isDone)return I();if(!e.rows.length)return i`<${_} />`;let o=({status:a})=>a==="active",s=({acquirer:a})=>a!==null,n=e.rows.filter(a=>o(a)&&!s(a)),r=n.filter(Pt);return i`<article>
    <h1>
      ${r.length===1?t("本账本由一家单位维护","One organisation keeps this ledger"):t(`本账本由 ${d(r.length)} 家单位共同维护`,`${d(r.length)} organisations keep this ledger together`)}
    </h1>
    <p class="soft">
      ${r.length>1?t("每条记录都由各单位独立复算并签名，任何一方都无法单独修改。","No member can change it alone. Each recomputes and signs every entry."):t("目前仅由该单位复算并签名。","So far only this one computes the entries and signs them.")}
    </p>
    <${$e} title=${t("记账单位","Node operators")} rows=${r} known="operator" />
    <${$e} title=${t("其他单位","Other members")} rows=${n.filter(a=>!Pt(a))} />
    <${$e} title=${t("商户","Shops")} rows=${e.rows.filter(a=>o(a)&&s(a))} />
    <${$e} title=${t("已暂停或退出","Suspended and former members")} rows=${e.rows.filter(a=>!o(a))} />
    ${e.rows.some(a=>ee(a,"operator"))&&i`<section><${Te} /></section>`}
    <p class="below">
      ${e.more&&i`<button class="quiet" onClick=${e.more}>${t("更多","More")}</button>`}
      <${st} name=${t("单位","members")} fields=${Oo()} list=${e} />
    </p>
  </article>`}function Vo(e,o){let s=(n,r)=>JSON.stringify(n)===JSON.stringify(r)?{told:n,proven:r}:{};return[{name:t("名称","Name"),shown:i`${e.name.zh} <span lang="en">${e.name.en}</span>`,...s(e.name,o?.name)},{name:t("地区","Region"),shown:x(e.region),...s(e.region,o?.region)},{name:t("简称","Short name"),shown:i`<code>${e.member}</code>`},{name:t("表决权","Vote"),shown:e.governs?t("有","yes"):t("无","no")},...e.obligations.map(({scheme:n,owed:r})=>({name:t("待补偿","Still owes"),shown:`${P(r)} (${n})`})),{name:t("签名密钥","Signing keys"),shown:e.keys.map(n=>i`<div><code>${n.keyid}</code> ${L(n.from)}${n.types&&i`<br /><small data-service>${t("服务密钥，只能签署：","Service key, signs only: ")}${n.types.join(", ")}</small>`}</div>`)}]}var Co=({shops:e})=>e.length?i`<section>
        <h2>${t("所辖商户","Its shops")}</h2>
        <ol class="entries">${e.map(o=>i`<${R} link=${f("members",o.member)} title=${w(o.name,o.member)} />`)}</ol>
      </section>`:null;function Mo({id:e}){let{value:o,check:s,problem:n}=b(`v1/members/${encodeURIComponent(e)}`),{value:r}=b(F("v1/members",{acquirer:e})),a=ze();if(!o)return y({check:s,problem:n});let{members:l=[]}=a.value?.genesis??{},c=l.find(h=>h.member===e),m={leaves:c?[c]:[],isDone:!0,failed:null},p=Vo(o,c),u=Ot(o);return i`<article>
    <${re} facts=${p} proof=${m} />
    <section>
      <h1>${w(o.name,e)}</h1>
      ${u&&i`<p><b>${u}</b> ${o.successor&&i`<a href=${f("members",o.successor)}>${t("承接单位","Successor")}</a>`}</p>`}
      <ul class="works">${Fe(o).map(h=>i`<li>${h}</li>`)}</ul>
      ${ee(o,"merchant")&&i`<p><a href="${f("offers")}?merchant=${e}">${t("可兑换权益","Available rewards")}</a></p>`}
    </section>
    <${Co} shops=${r?.data??[]} />
    ${ee(o,"provider")&&i`<section><h2>${t("报送的批次","Submitted batches")}</h2><${Q} filters=${{provider:e}} least=${10} /></section>`}
    ${ee(o,"verifier")&&i`<section>
      <h2>${t("核查的批次","Verified batches")}</h2>
      <${Q} keep=${h=>h.verifier===e} least=${10} />
    </section>`}
    ${ee(o,"operator")&&i`<${Te} of=${e} />`}
    <details class="opens"><summary>${t("登记信息","Registration details")}</summary><${V} facts=${p} proof=${m} /></details>
  </article>`}function St({rest:[e]}){return e?i`<${Mo} id=${e} />`:i`<${So} />`}$();$();var Bo=[[/coffee|咖啡/i,"...#..#..../..#..#...../.........../.#######.../.#######.#./.########../..#####..../###########"],[/tea|茶/i,"......##.../.....##..../.....#...../.#######.../.#######.#./.########../..#####..../###########"],[/bag|袋/i,"...#####.../...#...#.../.#########./.#########./.#########./.#########./.#########./.#########."],[/\bcup\b|杯/i,"....###..../..#######../.........../..#######../..#######../...#####.../...#####.../...#####..."],[/metro|subway|bus|ride|地铁|公交|票/i,"..#######../.#########./.##.....##./.##.....##./.#########./.#..###..#./.#########./..#.....#.."],[/charg|kwh|充电|度/i,".....###.../....###..../...###...../..#######../....####.../....###..../...##....../...#......."],[/park|停车/i,"..######.../..##...##../..##...##../..######.../..##......./..##......./..##......./..##......."],[/voucher|yuan|券|元/i,"###########/#..#...#..#/#...#.#...#/...#####.../.....#...../#..#####..#/#....#....#/###########"],[/bike|bicycle|骑|单车/i,"...##....../....#..##../..#######../.###.#.###./#...###...#/#...#.#...#/.###...###./..........."]],jo="...##.##.../....###..../###########/####.#.####/###########/.####.####./.####.####./.####.####.";function Re({of:e}){let s=(Bo.find(([n])=>n.test(e))?.[1]??jo).split("/").flatMap((n,r)=>[...n].map((a,l)=>a==="#"?`M${l*8+2} ${r*8+2}h6v6h-6z`:""));return i`<svg class="house picture" viewBox="0 0 90 66" aria-hidden="true">
    <path class="front" d="M0 0h90v66H0z" /><path class="lamps" d=${s.join("")} />
  </svg>`}function Vt(){let{value:e}=b("v1/programmes?limit=500");return new Map(e?.data.map(o=>[o.slug,o]))}var Lo=({stock:e})=>e?t(`还有 ${d(e.remaining)} 份`,`${d(e.remaining)} left`):t("不限量","no limit"),To=({stock:e})=>e?.remaining==="0";function he(e){return To(e)?t("已兑完","sold out"):e.open?"":e.state==="open"&&e.opens_at>Date.now()?t(`${O(e.opens_at)}开始`,`from ${O(e.opens_at)}`):t("暂不可兑换","unavailable")}function Ct({price:e},o){if(!o)return"";let{grams:s,points:n}=o.rate,r=P((BigInt(e)*BigInt(s)+BigInt(n)-1n)/BigInt(n));return t(`减排 ${r}即可兑换`,`for ${r} of CO₂ saved`)}var Mt=({offer:e,title:o})=>`${e} ${o.zh} ${o.en}`;function Fo({offer:e,programme:o,where:s,label:n}){let r=he(e);return i`<li class=${r?"off":"lit"}>
    <${Re} of=${Mt(e)} />
    <h2><a href=${f("offers",e.offer)}>${w(e.title,e.offer)}</a></h2>
    <p><b>${d(e.price)}</b> ${w(o?.title,e.programme)}</p>
    <p class="soft">${s}${t("，",", ")}${r||Ct(e,o)}</p>
    <${Me} id=${n} />
  </li>`}var Ro=e=>new Map([...e].map(([o,{title:s}])=>[o,s]));function Io({query:e}){let o=N(),s=Vt(),n=Ce(),r=[{name:"programme",title:t("积分类型","Points"),options:Oe(Ro(s))},{name:"merchant",title:t("商户","Merchant"),options:Oe(o)},{name:"open",title:t("状态","State"),options:[["true",t("现在能换","open now")]]}],a=Object.fromEntries(r.map(({name:m})=>[m,e.get(m)])),l=E(F("v1/offers",a)),c=[...l.rows].sort((m,p)=>+!!he(m)-+!!he(p)||Number(m.price)-Number(p.price));return i`<article>
    <h1>${t("积分能换什么","What points buy")}</h1>
    <p class="soft">${t("减排就有积分。在碳账户中兑换，到店出示取货码即可领取。","Saving CO₂ gives points. Choose something in your wallet, and show its code in the shop.")}</p>
    <${pe} filters=${r} query=${e} />
    ${l.problem}
    ${!l.isDone&&!l.problem&&i`<${I} />`}
    ${l.isDone&&!c.length&&i`<${_} />`}
    <ul class="shelf">
      ${c.map(m=>i`<${Fo} offer=${m} programme=${s.get(m.programme)} where=${w(o.get(m.merchant),m.merchant)} label=${n.get(m.merchant)} />`)}
    </ul>
    ${l.more&&i`<p><button class="quiet" onClick=${l.more}>${t("更多","More")}</button></p>`}
  </article>`}function No({refund_days:e}){return e?t(`${e} 天内可以退`,`within ${e} ${e===1?"day":"days"}`):t("不退","none")}function Eo(e,o){return[{name:t("价格","Price"),shown:`${d(e.price)} ${t("积分","points")}`,told:e.price,proven:o.price},{name:t("库存","Stock"),shown:Lo(e)},{name:t("每单限兑","Limit per order"),shown:e.quantity_max,told:e.quantity_max,proven:o.quantity_max},{name:t("兑换时间","Available"),shown:`${L(e.opens_at)} – ${L(e.closes_at)}`,told:[e.opens_at,e.closes_at],proven:o.opens_at&&[o.opens_at,o.closes_at]},{name:t("退换","Refund"),shown:No(e),told:e.refund_days,proven:o.refund_days},{name:t("取货码","Pickup code"),shown:e.pickup?t("领取时须出示","required"):t("出示取货码或订单号均可","the code or the order number")},{name:t("编号","Id"),shown:i`<code>${e.offer}</code>`}]}function _o({id:e}){let o=N(),s=Vt(),n=Ce(),{value:r,check:a,problem:l}=b(`v1/offers/${encodeURIComponent(e)}`),c=r?[r.leaf_index]:[],m=q(c);if(!r)return y({check:a,problem:l});let[p]=m.leaves,u=p?.body.offer===r.offer?p.body:{},h=s.get(r.programme),g=he(r);return i`<article>
    <div class="offer ${g?"off":"lit"}">
      <${Re} of=${Mt(r)} />
      <div>
        <h1>${w(r.title,r.offer)}</h1>
        <p class="big">${d(r.price)} ${w(h?.title,r.programme)}</p>
        <p>${J("members",r.merchant,o)}${t("，",", ")}${g||Ct(r,h)}</p>
        <${Me} id=${n.get(r.merchant)} />
        ${!g&&i`<p><a class="button" href=${f("wallet","rewards",r.offer)}>${t("去兑换","Redeem")}</a></p>`}
      </div>
    </div>
    <section>
      <${Xe} facts=${Eo(r,u)} proof=${m} />
      <details class="opens">
        <summary>${t("谁签了名","Who signed")}</summary>
        <${j} proof=${m} indexes=${c} />
      </details>
    </section>
  </article>`}function Bt(e){let[o]=e.rest;return o?i`<${_o} id=${o} />`:i`<${Io} ...${e} />`}$();$();var jt={"credit.cancel":["取消减排量","Cancel credits"],"event_key.add":["新增源事件密钥","Add a key for event tags"],"factors.publish":["发布因子集","Publish a factor set"],"history.set":["设置历史保留期（到期删除）","Set when old rides and sales are deleted"],"key.add":["为成员新增密钥","Give a member a key"],"key.revoke":["作废成员的密钥","Revoke a key of a member"],"member.admit":["接纳成员","Admit a member"],"member.remove":["移除成员","Remove a member"],"member.rename":["成员更名","Rename a member"],"member.restore":["恢复成员","Restore a member"],"member.suspend":["暂停成员","Suspend a member"],"membership.decide":["变更节点","Change the nodes"],"methodology.publish":["发布方法学","Publish a methodology"],"methodology.withdraw":["停用方法学","Withdraw a methodology"],"programme.publish":["发布积分计划","Publish a points programme"],"role.end":["终止角色","End a role"],"role.grant":["授予角色","Grant a role"],"role.limit":["限制托管成员每天代办的额度","Set a custodian's daily limits"],"scheme.publish":["发布碳普惠机制","Publish a scheme"],"scheme.review":["规定核查结论的签署人数","Set how many people sign a verdict"],"threshold.set":["修改决定所需的票数","Set how many votes a decision needs"]},Lt=e=>jt[e]?t(...jt[e]):e;var Tt=()=>[["open",t("投票中","open")],["executed",t("已通过","approved")],["failed",t("已通过，执行失败","approved, but execution failed")],["rejected",t("未通过","rejected")],["withdrawn",t("已撤回","withdrawn")],["expired",t("已过期","expired")]],ge=e=>Tt().find(([o])=>o===e)?.[1]??e,we=({votes:e})=>e.filter(({approve:o})=>o).length;function Do({action:e}){let{member:o,name:s,title:n,document:r="{}",ref:a}=e.body;try{return w(s??n??JSON.parse(r).title,o??a??"")}catch{return o??""}}function Ie(e){let o=Do(e);return Lt(e.action.type)+(o&&t(`：${o}`,`: ${o}`))}var Ao=()=>[{name:t("编号","Id"),plain:({id:e})=>e},{name:t("提案","Proposal"),plain:Ie},{name:t("谁提出","By"),plain:({opener:e})=>e},{name:t("状态","State"),plain:({state:e})=>ge(e)},{name:t("赞成","In favour"),plain:we},{name:t("截止","Until"),plain:({expires_at:e})=>te(e)}];function Wo({query:e}){let o=N(),s=E(F("v1/proposals",{state:e.get("state")})),n=r=>{let{id:a,state:l,opener:c,opened_at:m,needed:p}=r,u=w(o.get(c),c);return{link:f("proposals",a),title:Ie(r),isOff:!["open","executed"].includes(l),amount:p===null?"":`${we(r)} / ${p}`,below:t(`${ge(l)} · ${u}，${O(m)}`,`${ge(l)} · ${u}, ${O(m)}`)}};return i`<article>
    <h1>${t("联盟决议","Consortium decisions")}</h1>
    <p class="soft">${t("新增成员、方法学和规则均须经成员表决。","Members vote on new members, methodologies and rules.")}</p>
    <${pe} filters=${[{name:"state",title:t("状态","State"),options:Tt()}]} query=${e} />
    <${ce} name=${t("提案","proposals")} fields=${Ao()} list=${s} row=${n} />
  </article>`}function qo({id:e}){let o=N(),{value:s,check:n,problem:r}=b(`v1/proposals/${encodeURIComponent(e)}`),{value:a}=b(`v1/commands/${encodeURIComponent(e)}`),l=a?.leaf_index===void 0?[]:[a.leaf_index],c=q(l);if(!s)return y({check:n,problem:r});let[m]=c.leaves,{action:p}=m?.leaf.id===e?m.body:{},u=W=>i`<div>${J("members",W,o)}</div>`,h=W=>s.votes.filter(be=>be.approve===W).map(({member:be})=>u(be)),g=[{name:t("原文","In full"),shown:i`<pre>${JSON.stringify(s.action.body,null,1)}</pre>`,told:s.action,proven:p}],ye=[{name:t("发起方","Proposer"),shown:u(s.opener)},{name:t(`赞成 ${d(we(s))} 家`,`${d(we(s))} in favour`),shown:h(!0)},{name:t("反对","Against"),shown:h(!1)},{name:t("未投票","Have not voted"),shown:s.missing.map(u)},{name:t("截止","Deadline"),shown:L(s.expires_at)}].filter(({shown:W})=>!Array.isArray(W)||W.length>0);return i`<article>
    <${re} facts=${g} proof=${c} />
    <h1>${Ie(s)}</h1>
    <p class="big">${ge(s.state)}</p>
    <${V} facts=${ye} proof=${c} />
    <details class="opens"><summary>${t("提案原文","The proposal in full")}</summary><${V} facts=${g} proof=${c} /></details>
    <details class="opens"><summary>${t("签名信息","Signatures")}</summary><${j} proof=${c} indexes=${l} /></details>
  </article>`}function Ft(e){let[o]=e.rest;return o?i`<${qo} id=${o} />`:i`<${Wo} ...${e} />`}$();$();var U=500,Jo=20;async function A(e){try{return await k(e)}catch(o){if(o instanceof Ae&&[400,404].includes(o.problem.status))return null;throw o}}var zo={"activity.submit":"batches","credit.retire":"retirements","inventory.file":"inventory","proposal.open":"proposals"},Nt=({id:e,title:o,owner:s,state:n})=>({title:t(`声明（${Ve()[n]}）：${o}`,`Declaration (${Ve()[n].toLowerCase()}): ${o}`),link:f("declarations",e),name:s});async function Ne(e){let{data:o,next:s}=await lt(e,Jo).catch(r=>{if(r.problem?.status!==400)throw r;return{data:[],next:null}}),n={title:t("更多声明","More declarations"),link:`${f("declarations")}?${new URLSearchParams(e)}`};return[...o.map(Nt),...s?[n]:[]]}async function Et(e){let[o,s]=await Promise.all([A(`v1/commands/${e}`),A(`v1/keys/${e}`)]),n=[],{type:r="",leaf_index:a,status:l}=o??{};if(a!==void 0){let c=l==="applied"?zo[r]:void 0,m=r==="declaration.file"&&await A(at(e));m&&n.push(Nt(m)),c&&n.push({title:mt(r),link:f(c,e)}),n.push({title:`${t("日志条目","Entry")} ${a}: ${z(r,l)}`,link:f("leaf",`${a}`)})}return s&&n.push({title:`${t("密钥属于","A key of")} ${s.owner}`,link:f("members",s.owner)}),n}async function _t(e){let o=await Ne({digest:e}),{ledger:s,size:n,history:r}=await k("v1/ledger");e===s&&o.push({title:t("本账本的编号","The id of this ledger"),link:f("leaf","0")});for(let p of["methodologies","factors"]){let{data:u}=await k(`v1/${p}?limit=500`),h=u.filter(g=>g.digest===e);o.push(...h.map(({ref:g})=>({title:g,link:f(p,g)})))}let a=await A(`v1/vouchers/${e}`);if(a){let p=f("leaf",`${a.leaf_index}`);o.push({title:`${t("兑换券","Voucher")}: ${a.offer}`,link:p})}let{data:l}=await k(`v1/blocks?limit=${U}`);for(let{index:p,hash:u,root:h}of l)(u===e||h===e)&&o.push({title:`${t("区块","Block")} ${p}`,link:f("blocks",`${p}`)});let c=Math.max(r?.leaf??0,n-U),{data:m}=await k(`v1/leaves?from=${c}&limit=${U}`);for(let{leaf_index:p,hash:u,text:h}of m)(u===e||h.includes(e))&&o.push({title:`${t("日志条目","Entry")} ${p}`,link:f("leaf",`${p}`)});return o}async function Rt(e){let[o,s]=await Promise.all([A(`v1/leaves/${e}`),A(`v1/blocks/${e}`)]),n=[];return o&&n.push({title:`${t("日志条目","Entry")} ${e}`,link:f("leaf",e)}),s&&n.push({title:`${t("区块","Block")} ${e}`,link:f("blocks",e)}),e.length>=8?[...n,...await Ne({q:e})]:n}async function Uo(){let e=async(n,r)=>(await A(`v1/${n}?limit=500`))?.data.map(r)??[],o=n=>r=>({page:n,name:r.ref,title:r.title});return(await Promise.all([e("members",({member:n,name:r})=>({page:"members",name:n,title:r})),e("methodologies",o("methodologies")),e("factors",o("factors")),e("offers",({offer:n,title:r})=>({page:"offers",name:n,title:r})),e("inventories",({id:n,title:r})=>({page:"inventory",name:n,title:{zh:r,en:r}})),e("programmes",({slug:n,title:r})=>({page:"supply",name:n,title:r})),e("classes",n=>({page:"supply",name:n.class,title:null}))])).flat()}function Go(e){let o=Ye(e),s=x(o);return o===e?[]:[{title:t(`${s}的减排批次`,`Batches in ${s}`),link:`${f("batches")}?region=${o}`}]}async function It(e){let o=e.toLowerCase(),s=(await Uo()).filter(({name:n,title:r})=>`${n} ${r?.zh} ${r?.en}`.toLowerCase().includes(o)).map(({page:n,name:r,title:a})=>({...a?{title:w(a),name:r}:{title:r},link:n==="supply"&&a?f("supply"):f(n,r)}));return[...Go(e),...s,...await Ne({q:e})]}async function Ho(e){let{ledger:o,size:s,history:n}=await k("v1/ledger"),r=Math.max(n?.leaf??0,s-U),[a,l]=await Promise.all([k(`v1/activities?limit=${U}`),k(`v1/leaves?from=${r}&limit=${U}`)]),c=[...a.data.map(({id:u})=>u),...l.data.map(({text:u})=>/"id":"([0-9a-f]{32})"/.exec(u)?.[1]??"")],m=[...new Set(c)].filter(u=>u.startsWith(e)).slice(0,8),p=(await Promise.all(m.map(Et))).flat();return o.startsWith(e)&&p.push(...await _t(o)),p}function Dt(e){let o=e.toLowerCase().replace(/…[0-9a-f]*$/,"");if(/^[0-9a-f]{32}$/.test(o))return Et(o);if(/^[0-9a-f]{64}$/.test(o))return _t(o);let s=/^\d{1,15}$/.test(e);if(!/^[0-9a-f]{8,31}$/.test(o))return s?Rt(e):It(e);let n=[Ho(o),s?Rt(e):It(e)];return Promise.all(n).then(r=>r.flat())}function At({rest:[e=""]}){let{value:o,check:s,problem:n}=S(`search ${e}`,()=>Dt(e));return o?i`<article>
    <h1>${t(`“${e}”的搜索结果`,`Search for “${e}”`)}</h1>
    <ol class="entries">${o.map(({title:r,link:a,name:l})=>i`<${R} link=${a} title=${r} below=${l&&i`<code>${l}</code>`} />`)}</ol>
    ${!o.length&&i`<p>
      ${t("未找到相关结果。可搜索单位、权益、排放清单、声明、地区、编号、记录序号，以及最近 500 条记录中的哈希。个人账户不公开。","Nothing found. Search for a member, offer, inventory, declaration or district, an ID, an entry number, or a hash from the latest 500 entries. Personal accounts are not public.")}
    </p>`}
  </article>`:y({check:s,problem:n})}$();function Wt({begin:e,places:o,told:s,own:n}){let r=p=>n?n[p]??"0":String(s[p]??"0"),a=o.map(([p,u])=>({title:u,amount:r(p)})),l=r(e),c=H(a.map(({amount:p})=>p))===BigInt(l),m=n?"checked":"told";return i`<div data-fact data-mark=${m}>
    <dl class="parts">
      ${a.filter(({amount:p})=>p!=="0").map(({title:p,amount:u})=>i`<div><dt>${p}</dt><dd>${d(u)}</dd></div>`)}
      <div class="total"><dt>${t("合计","Total")} <${M} is=${m} /></dt><dd>${d(l)}</dd></div>
    </dl>
    ${!c&&i`<p class="alarm" role="alert"><strong>${t("各部分加起来不等于总数。","The parts do not add up to the total.")}</strong></p>`}
  </div>`}function qt({amounts:e,isOwn:o}){let s=o?"checked":"told";return i`<dl class="parts" data-fact data-mark=${s}>
    ${e.map(([n,r],a)=>i`<div><dt>${n} ${a===0&&i`<${M} is=${s} />`}</dt><dd>${d(r)}</dd></div>`)}
  </dl>`}function Ko({told:e,own:o}){let{issued:s=0,reversed:n=0,retired:r=0}=o??e,a=[[t("已公布的减排量","published savings"),BigInt(s)-BigInt(n)],[t("已注销","retired"),BigInt(r)]];return i`<${qt} amounts=${a} isOwn=${!!o} />`}function Xo({row:e,books:o}){let{held:s=0,redeemed:n=0}=o?o.points[e.slug]??{}:e.supply,r=[[t("已兑换","spent"),BigInt(n)],[t("待领取","reserved"),BigInt(s)]];return i`<${qt} amounts=${r} isOwn=${!!o} />`}var Yo=e=>Object.fromEntries(["issued",...ue().map(([o])=>o)].map(o=>[o,String(e[o]??0)]));function Jt(e){let o=new Set(e.flatMap(s=>Object.keys(s)));return Object.fromEntries([...o].map(s=>[s,String(H(e.map(n=>n[s]??0)))]))}var Ee=e=>e.split(":")[1]??"";function Qo(e,o){let s=Object.entries(e?.credits??{}).filter(([n])=>o(n));return s.length?Jt(s.map(([,n])=>n)):void 0}function zt({title:e,rows:o,own:s,link:n}){let r=Jt(o.map(Yo));return i`<section>
    <h2>${e}</h2>
    ${o.some(({reserved:a})=>a===null)?i`<${Ko} told=${r} own=${s} />`:i`<${Wt} begin="issued" places=${ue()} told=${r} own=${s} />`}
    <p><a href=${n}>${t("减排量来源","Origin of these credits")}</a></p>
  </section>`}function Zo({rows:e,books:o}){let s=[...new Set(e.map(n=>Ee(n.class)))];return i`<div class="columns">
    ${s.map(n=>i`<${zt}
      title=${C(n)}
      rows=${e.filter(r=>Ee(r.class)===n)}
      own=${Qo(o,r=>Ee(r)===n)}
      link="${f("batches")}?methodology=${encodeURIComponent(n)}"
    />`)}
  </div>`}function es({row:e,books:o}){let[,s="",n="",r=""]=e.class.split(":"),a=[C(s),x(n),r].join(t("，",", "));return i`<${zt} title=${a} rows=${[e]} own=${o?.credits[e.class]} link=${ct(e.class)} />`}function ts({row:e,books:o}){let{supply:s,slug:n,title:r,rate:a}=e;return i`<section>
    <h2>${w(r,n)}</h2>
    <p class="soft">
      ${t(`每减排 ${d(a.grams)} 克得 ${d(a.points)} 积分。`,`${d(a.points)} ${a.points==="1"?"point":"points"} per ${d(a.grams)} g saved.`)}
    </p>
    ${s.awarded===null?i`<${Xo} row=${e} books=${o} />`:i`<${Wt} begin="awarded" places=${je()} told=${s} own=${o?.points[n]} />`}
    <p><a href="${f("offers")}?programme=${n}">${t("查看可兑换权益","View rewards")}</a></p>
  </section>`}var os=()=>({grams:t("减排量去向","Credit supply"),note:t("单位：克。各项之和等于累计发放量。","In grams. The parts add up to the total issued."),points:t("积分去向","Points supply")}),ss=()=>({grams:t("减排量公布与注销","Credits published and retired"),note:t("单位是克。为保护个人隐私，减排量要等涉及的人数足够多才公布；每种方式、每个城市、每一年的误差不到一吨。发放了多少积分不公开。","In grams. For privacy, savings are published once they cover enough people. The total of each method, city and year is within a tonne. Points awarded are not public."),points:t("积分兑换情况","Points redeemed")});function Ut({rest:[e]}){let o=b("v1/classes?limit=500"),s=b("v1/programmes?limit=500"),n=b("v1/ledger"),{books:r,hint:a}=me();if(!o.value)return y(o);if(!s.value)return y(s);if(!n.value)return y(n);let l=n.value.rules<4?os():ss(),c=o.value.data.filter(m=>!e||m.class===e);return i`<article>
    <h1>${l.grams}</h1>
    <p class="soft">${l.note}</p>
    ${a}
    ${!c.length&&i`<${_} />`}
    ${e?c.map(m=>i`<${es} row=${m} books=${r} />`):i`<${Zo} rows=${c} books=${r} />`}
    ${!e&&i`<h1>${l.points}</h1>
      <div class="columns">${s.value.data.map(m=>i`<${ts} row=${m} books=${r} />`)}</div>`}
  </article>`}$();var ns=()=>[{who:t("商户","Shops"),what:t("在收银台核销顾客兑换的权益，需要收银台密钥。","Redeem customers' rewards at the till. Requires a till key."),link:f("shop"),title:t("打开收银台","Open the till")},{who:t("核查机构","Verifiers"),what:t("抽样核查各批次并签署结论，需要核查机构密钥。","Review a sample of each batch and sign a verdict. Requires a verifier key."),link:f("verifier"),title:t("打开核查台","Open the verifier console")},{who:t("钱包和小程序的开发者","Developers of wallets and apps"),what:t("本站的数据查询和积分兑换均提供 API。","All data and redemptions on these pages are available through the API."),link:`${D()}pages/api.html`,title:t("查看接口文档","Read the API reference")},{who:t("主管部门","Environment bureaus"),what:t("月报、季报和年报，可打印或导出 Excel。","Monthly, quarterly and annual reports, to print or export as XLSX."),link:f("report"),title:t("查看运行报告","Open the report")},{who:t("市政大厅、展厅","Town halls"),what:t("数据大屏自动更新，访客可用手机扫码验证。","A large-screen display that updates automatically. Visitors verify it with their phones."),link:f("wall"),title:t("打开大屏","Open the wall")},{who:t("独立验证","Independent verification"),what:t("下载离线版并在本机打开，无需信任任何网站即可验证。","Keep these pages as a file on your own disk. Then you need not trust any site."),link:ve?f("verify"):"pages/tanji.html",title:ve?t("验证文件","Check a file"):t("下载离线版","Download the offline version")}];function Gt(){return i`<article>
    <h1>${t("合作方入口","For shops, verifiers and developers")}</h1>
    ${ns().map(({who:e,what:o,link:s,title:n})=>i`<div class="card">
        <h2>${e}</h2>
        <p>${o}</p>
        <p><a href=${s}>${n}</a></p>
      </div>`)}
  </article>`}export{Ht as batches,ft as blocks,$t as factors,gt as figures,yt as leaf,bt as log,St as members,dt as methodologies,Bt as offers,Ft as proposals,Kt as retirements,At as search,Ut as supply,Gt as work};
