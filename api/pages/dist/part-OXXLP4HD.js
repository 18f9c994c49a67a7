import{a as qe,b as Ge,d as Ue,e as He}from"./part-7BTK2AAD.js";import{a as me,c as Ye,d as Tt,e as Qe,f as J,g as Xe,r as Lt}from"./part-X2BAI6KG.js";import{$a as Y,A as d,Aa as V,B as G,Ba as Ne,Bb as ae,C as Ie,D as Re,Da as We,E as P,Ea as R,F as U,Fa as w,G as T,H as L,Ha as _e,J as x,La as Ee,Lb as N,M as a,N as te,Na as oe,Oa as ve,Ob as xe,Pa as H,Pb as z,Qa as K,Ra as De,Sa as Ae,Ta as ze,Ua as A,Xa as se,Ya as O,Za as Je,_a as C,ab as ke,ac as Ke,bb as ne,bc as W,db as re,dc as ie,eb as j,ec as I,fb as Pe,fc as _,gc as le,j as be,jc as Q,k as Te,l as D,mc as ce,o as Le,p as k,q as F,s as f,ub as B,w as t,wa as M,xa as b,yb as S,z as g}from"./part-PZBQBQUI.js";import{d as $}from"./part-RW36OBEU.js";$();$();var It=()=>[{name:t("区块","Block"),plain:({index:e})=>e},{name:t("时间","Time"),plain:({time:e})=>new Date(e).toISOString()},{name:t("记录","Entries"),plain:({count:e})=>e},{name:t("指纹","Digest"),plain:({hash:e})=>e}],Rt=e=>t(`${d(e)} 条记录`,`${d(e)} ${e===1?"entry":"entries"}`);function Nt(){let e=W("v1/blocks"),o=({index:n,time:s,count:r})=>({link:f("blocks",`${n}`),title:t(`第 ${d(n)} 个区块`,`Block ${d(n)}`),below:`${L(s)} · ${Rt(r)}`});return a`<article>
    <h1>${t("区块","Blocks")}</h1>
    <p class="soft">${t("账本一块一块地写。每一块都带着前一块的指纹。","The ledger is written in blocks. Each has the digest of the one before.")}</p>
    <${le} name=${t("区块","blocks")} fields=${It()} list=${e} row=${o} />
  </article>`}function Wt({id:e}){let{value:o,check:n,problem:s}=b(`v1/blocks/${encodeURIComponent(e)}`);if(!o)return w({check:n,problem:s});let r=Array.from({length:Math.min(o.count,100)},(l,c)=>o.first_leaf+c),i=[{name:t("时间","Time"),shown:L(o.time)},{name:t("记录","Entries"),shown:r.map(l=>a`<a href=${f("leaf",`${l}`)}>${l}</a> `)},{name:t("指纹","Digest"),shown:a`<code>${o.hash}</code>`},{name:t("之后整本账的指纹","Root of the ledger after it"),shown:a`<code>${o.root}</code>`},{name:t("前一块的指纹","Digest of the block before"),shown:a`<code>${o.header?.previous??"–"}</code>`}];return a`<article>
    <h1>${t(`第 ${d(o.index)} 个区块`,`Block ${d(o.index)}`)}</h1>
    <${O} facts=${i} proof=${{leaves:[],isDone:!0,failed:null}} />
  </article>`}function Ze({rest:[e]}){return e?a`<${Wt} id=${e} />`:a`<${Nt} />`}$();$();$();function Oe(e,o){let n=He(e,o);return n===null?null:Ae(H(e.inputs[0]?.unit??"").name,G(n,6,1))}function _t({method:e,typed:o,factors:n}){let s={};for(let{input:i,unit:l,min:c,max:m}of e.inputs){let p=o[i]??"",u=De(p,l);if(!p)return a`<p class="soft">${t("输入后，这里显示减排多少克。","Type an amount to see the grams.")}</p>`;if(u===null||BigInt(u)<BigInt(c)||BigInt(u)>BigInt(m)){let h=[K(c,l),K(m,l)];return a`<p>${t(`请输入 ${h.join(" 到 ")} 之间的数字。`,`Type a number from ${h.join(" to ")}.`)}</p>`}s[i]=u}let r=Ge(e,qe(e,s,o),n.set);return a`<p><b>${G(r/1000000n,0,0)} ${t("克","g")} CO₂</b> ${e.caps.length>0&&t("（未计上限）","(before caps)")}</p>`}function et({method:e,isProven:o}){let[n,s]=te({}),{value:r,check:i}=M(`newest factors ${e.methodology}`,()=>Ue(e));if(!r)return a`<div>${i&&a`<${Ne} check=${i} />`}<${Pe} method=${e} factors=${null} /></div>`;let l=Oe(e,r.set),c=o&&r.isProven?"checked":"told",m=p=>u=>s({...n,[p]:u.currentTarget.value});return a`<div data-fact data-mark=${c}>
    ${l&&a`<p class="rate">${t("减排量：","Saves ")}<strong>${l}</strong></p>`}
    <form class="filters own" onSubmit=${p=>p.preventDefault()}>
      ${e.inputs.map(({input:p,unit:u,meaning:h})=>a`<label>
          <${j} of=${h} />${H(u).name&&t(`（${H(u).name}）`,` (${H(u).name})`)}
          <input inputmode="decimal" autocomplete="off" maxlength="16" onInput=${m(p)} />
        </label>`)}
      ${e.keys.map(({key:p,values:u,meaning:h})=>a`<label>
          <${j} of=${h} />
          <select onChange=${m(p)}>${u.map(y=>a`<option value=${y}>${oe(y)}</option>`)}</select>
        </label>`)}
    </form>
    <div role="status"><${_t} method=${e} typed=${n} factors=${r} /></div>
    <${Pe} method=${e} factors=${r.set} />
    <p><a href=${f("factors",r.ref)}>${t("这些数值的出处","Where these values come from")}</a> <${V} is=${c} full /></p>
  </div>`}var pe=e=>({verified:t("来源已查证","the source was seen"),secondary:t("来自二手资料","from secondary sources"),"platform-rule":t("本平台自己的规则","a rule of this platform")})[e??""]??"–";async function Et(e){let{data:o}=await k("v1/factors?limit=500"),n=o.filter(({superseded:i})=>!i),s=await Promise.all(n.map(({ref:i})=>ke("factors",i))),r=new Map;return await Promise.all(e.map(async({ref:i})=>{let{json:l}=await ke("methodologies",i);for(let{json:c}of s){let m=Dt(l,c);m&&r.set(i,m)}})),r}function Dt(e,o){try{return Oe(e,o)}catch{return null}}function At({documents:e}){let{value:o}=M(`rates ${e.map(({ref:n})=>n)}`,()=>Et(e));return a`<ol class="entries">
    ${e.map(({ref:n,title:s,status:r,superseded:i})=>{let l=s,c=[g(l,n),pe(r),...i?[t("已有新版本","replaced")]:[]];return a`<${I}
        link=${f("methodologies",n)}
        title=${S(n,l)}
        amount=${o?.get(n)}
        below=${c.join(" · ")}
        isOff=${!!i}
      />`})}
  </ol>`}function zt(){let{value:e,check:o,problem:n}=b("v1/methodologies?limit=500");return e?a`<article>
    <h1>${t("少排了多少，是怎么算的","How savings are calculated")}</h1>
    <p class="soft">
      ${t("每种做法都有公开的算法，公布以后一个字也不能改。点开可以算自己的。","Each way of saving has a public method that nobody can change. Open one to calculate your own.")}
    </p>
    ${e.data.length?a`<${At} documents=${e.data} />`:a`<${_} />`}
  </article>`:w({check:o,problem:n})}function Jt(e,o,n){let s=e.caps.map(({per:i,window:l,records:c,micrograms:m})=>{let p=i==="account"?t("每个账户","per account"):t("每个人或每台设备","per person or device"),u=l==="day"?t("每天","a day"):t("每月","a month"),h=c===null?`${G(m??0,6,0)} ${t("克","g")}`:`${c} ${t("次","times")}`;return a`<div>${t(`${p}${u}最多 ${h}`,`at most ${h} ${u} ${p}`)}</div>`}),r=n?Y:{};return[{name:t("在哪里适用","Where it holds"),shown:e.regions.map(B).join(t("、",", ")),...r},{name:t("上限","Caps"),shown:s.length?s:t("没有","none"),...r},{name:t("依据","Based on"),shown:e.sources.map(({title:i,locator:l})=>a`<div><${j} of=${i} />${t("，",", ")}<${j} of=${l} /></div>`),...r},{name:t("说明","Notes"),shown:a`<${j} of=${e.note} />`,...r},{name:t("公布时间","Published"),shown:o&&T(o.time)},{name:t("编号","Id"),shown:a`<code>${e.methodology}</code>`,...r}]}function qt({inputs:e},{inputs:o}){let n=(s,r)=>ve(s)===s?oe(r):ve(s);return e.map(({input:s,unit:r,meaning:i})=>{let l=K(o[s]??"0",r);return e.length>1?`${n(s,i)} ${l}`:l}).join(t("，",", "))}function Gt(e,o,n){let s=o.map(l=>qt(e,l)),i=s.length>1&&new Set(s).size===1?t(`${s.length} 次 ${s[0]}`,`${s.length} times ${s[0]}`):s.join(t("，加上 "," and "));return t(`${i}，得 ${d(n)} 克`,`${i} ${s.length>1?"give":"gives"} ${d(n)} g`)}var Ut=e=>a`<ul>
    ${e.vectors.map(({vector:o,records:n,grams:s})=>a`<li>
        <${j} of=${o} />${t("：",": ")}
        ${Object.entries(s).map(([r,i])=>Gt(e,n.filter(({account:l})=>l===r),i)).join(t("；","; "))}
      </li>`)}
  </ul>`;function Ht({id:e}){let{row:o,proof:n,digest:s}=re("methodologies",e),{value:r,check:i,problem:l}=ne("methodologies",e,s);if(!r)return w({check:i,problem:l});let c=r.json,m=s?"checked":"told";return a`<article>
    <section>
      <h1 data-fact data-mark=${m}>${g(c.title)}</h1>
      <p class="soft">${pe(c.status)} <${V} is=${m} full /></p>
      <${et} method=${c} isProven=${!!s} />
    </section>
    <section>
      <h2>${t("例子","Examples")}</h2>
      <div data-fact data-mark=${m}><${Ut} ...${c} /></div>
    </section>
    <section>
      <h2>${t("依据和说明","What it is based on")}</h2>
      <${O} facts=${Jt(c,o,!!s)} proof=${n} />
      <details class="opens">
        <summary>${t("谁签了名","Who signed")}</summary>
        <${C} proof=${n} indexes=${o?[o.leaf_index]:[]} />
      </details>
    </section>
    <section>
      <h2>${t("用它算过的","What was calculated with it")}</h2>
      <${Q} filters=${{methodology:e}} least=${10} />
    </section>
  </article>`}function tt({rest:[e]}){return e?a`<${Ht} id=${e} />`:a`<${zt} />`}function ot({rest:[e=""]}){let{row:o,proof:n,digest:s}=re("factors",e),{value:r,check:i,problem:l}=ne("factors",e,s);if(!r)return w({check:i,problem:l});let{title:c,rows:m,sources:p}=r.json,u=s?"checked":"told",h=y=>p.find(({source:we})=>we===y)?.title??y;return a`<article data-fact data-mark=${u}>
    <h1>${g(c)}</h1>
    <p class="soft"><code>${e}</code> <${V} is=${u} full /></p>
    <ol class="entries">
      ${m.map(y=>a`<li>
          <span><${j} of=${y.published} />${y.year&&t(`（${y.year} 年）`,` (${y.year})`)}</span>
          <b class="amount">${ze(y.value,y.unit)}</b>
          <p><${j} of=${h(y.source)} /> · ${pe(y.status)}</p>
        </li>`)}
    </ol>
    <details class="opens">
      <summary>${t("谁签了名","Who signed")}</summary>
      <${C} proof=${n} indexes=${o?[o.leaf_index]:[]} />
    </details>
  </article>`}$();function Kt({months:e,titles:o}){return Object.entries(e).flatMap(([s,r])=>Object.entries(r).map(([i,l])=>{let[,c="",m="",p=""]=i.split(":");return{month:s,methodology:c,title:o[c],region:m,vintage:p,grams:l}})).sort((s,r)=>s.month<r.month?-1:1)}var Yt=()=>[{name:t("月份","Month"),plain:({month:e})=>e},{name:t("方法学","Methodology"),plain:({methodology:e})=>e},{name:t("方式","How"),plain:({methodology:e,title:o})=>e?g(o,e):t("更正","Corrections")},{name:t("地区代码","Region code"),plain:({region:e})=>e},{name:t("地区","Region"),plain:({region:e})=>e&&B(e)},{name:t("减排年份","Year of the activity"),plain:({vintage:e})=>e},{name:t("减排量（克二氧化碳）","Saved (g of CO₂)"),plain:({grams:e})=>e}];function Qt({books:e}){let o=Object.entries(e.months).sort(([r],[i])=>r<i?1:-1),n=o.map(([,r])=>U(Object.values(r))),s=n.reduce((r,i)=>i>r?i:r,0n);return a`<ol class="tally">
    ${o.map(([r,i],l)=>{let c=[...new Set(Object.keys(i).map(m=>m.split(":")[1]??""))].filter(Boolean);return a`<li data-fact data-mark="checked">
        <h2>${ae(r,"")}</h2>
        <b class="amount">${Re(n[l]??0n,s)} ${Ie(s)[1]}</b>
        <p class="soft">${c.map(m=>S(m,e.titles[m])).join(t("、",", "))}</p>
      </li>`})}
  </ol>`}function st(){let{books:e,hint:o,failed:n}=ce();return a`<article>
    <section>
      <h1>${t("下载数字","Get the figures")}</h1>
      <p>
        ${t("每个月、每种方式、每个地区少排了多少克。更正已经扣除。每个数都算在公布的那个月。","What was saved in each month, in each way and region. Corrections are taken off. Each amount counts in the month of its publication.")}
      </p>
      ${o}
      ${!e&&!n&&!o&&R()}
      ${e&&a`<p>
          <button onClick=${()=>ie("tanji",Yt(),Kt(e))}>${t("存为表格（CSV）","Save as a table (CSV)")}</button>
          ${" "}<${V} is="checked" full />
        </p>
        <${Qt} books=${e} />`}
    </section>
    <section>
      <h2>${t("给程序用","For programs")}</h2>
      <p>
        ${t("同样的数字也有 JSON：","The same figures as JSON: ")}<a href="${D()}v1/savings">v1/savings</a>${t("。",". ")}
        ${t("按区和行为发生月份统计（规则 4 起）：","By district and month of the activity, from rules 4 on: ")}
        <a href="${D()}v1/figures">v1/figures</a>${t("。所有接口见 ",". All others are in ")}
        <a href="${D()}v1/openapi.json"><code>openapi.json</code></a>${t("。",".")}
      </p>
    </section>
  </article>`}$();$();var fe=()=>[["held",t("在账户里","in accounts")],["locked",t("锁定","locked")],["frozen",t("冻结","frozen")],["reserved",t("留作更正","kept for corrections")],["retired",t("已注销","retired")],["cancelled",t("已取消","cancelled")],["exported",t("已转出","moved to another register")],["reversed",t("已收回","taken back")]],Se=()=>[["available",t("可以用","ready to use")],["pending",t("快到了","coming")],["held",t("等着取货","reserved")],["frozen",t("冻结","frozen")],["redeemed",t("已兑换","spent")],["expired",t("已过期","expired")],["revoked",t("已收回","taken back")]];function Ve(e,o){return e==="issued"||e==="awarded"?t("新发放","new"):(o?Se():fe()).find(([s])=>s===e)?.[1]??e}var nt=(e,o)=>a`<div>
    ${e?.map(({unit:n,from:s,to:r,amount:i})=>{let l=o?t(`${d(i)} 积分`,`${d(i)} points`):`${P(i)} (${S(n.split(":")[1]??"")})`;return a`<div>${l}${t("：",": ")}${Ve(s,o)} → ${Ve(r,o)}</div>`})}
  </div>`;function Xt({class:e,region:o,month:n,grams:s,basis:r}){let i={crowd:t("人数已足够，含此前未公布的部分","it covers enough people, and includes what was not published before"),tonnes:t("尚未分区公布的部分，按整吨计","whole tonnes of what is not yet published by district"),venues:t("只涉及场所，不涉及个人","it concerns only venues"),whole:t("整批收回","a whole batch was taken back")},c=[S(e.split(":")[1]??""),o&&B(o),n&&ae(n,"")].filter(Boolean).join(t("，",", "));return t(`${P(s)}（${c}）：${i[r]}`,`${P(s)} (${c}): ${i[r]}`)}var Zt=()=>t("没有执行的指令，内容不在这里显示。回执里有全文。","What a refused command says is not shown here. The receipt has all of it.");function eo({leaf:e}){let{effects:o}=e,n=[];return e.outcome!=="applied"&&n.push({name:t("结果","Outcome"),shown:t("没有执行，什么也没有改变","refused, so nothing has changed")}),o?.figures&&n.push({name:t("公布的减排量","Published"),shown:o.figures.map(s=>a`<div>${Xt(s)}</div>`)}),o?.replaced&&n.push({name:t("替换的记录","Records replaced"),shown:d(o.replaced.records)}),o?.credits&&n.push({name:t("减排量","Grams"),shown:nt(o.credits,!1)}),o?.points&&n.push({name:t("积分","Points"),shown:nt(o.points,!0)}),n.map(s=>({...s,...Y}))}function to({leaf:e,body:o}){let{block:n,code:s,reason:r}=e,i=e.class==="open"?o:e.public,l=e.outcome==="applied";return[{name:t("类型","Type"),shown:a`<code>${e.type}</code>`},...l?[]:[{name:t("没有执行的原因","Why it was refused"),shown:a`<code>${s} ${r}</code>`}],{name:t("区块","Block"),shown:a`<a href=${f("blocks",`${n}`)}>${n}</a>`},...e.id?[{name:t("指令编号","Command"),shown:a`<code>${e.id}</code>`}]:[],{name:t("公开内容","What is public"),shown:l?a`<pre>${JSON.stringify(i,null,1)}</pre>`:Zt()},{name:t("签名密钥","Signed with"),shown:e.signers?.map(c=>a`<div><code>${c}</code></div>`)??"–"}].map(c=>({...c,...Y}))}async function oo(e){Ke(`${e}.receipt.json`,"application/json",await Le(`v1/leaves/${e}/receipt`))}function rt({rest:[e=""]}){let o=Number(e),{value:n,check:s,problem:r}=b(`v1/leaves/${encodeURIComponent(e)}`),i=A(n?[o]:[]);if(!n)return w({check:s,problem:r});let[l]=i.leaves,c=l?.leaf.type??n.value?.type??"",m=l?.leaf.outcome==="applied",p=l&&m?Xe(c,l.leaf.effects):[],u=l?.leaf.time??n.value?.time??0;return a`<article>
    <h1>${J(c,l?.leaf.outcome??n.value?.outcome)}</h1>
    <p class="soft" data-fact data-mark=${l?"checked":"told"}>${t(`第 ${d(o)} 条 · ${L(u)}`,`No. ${d(o)} · ${L(u)}`)}</p>
    ${p.map(([h,y])=>a`<p><a href=${y}>${h}</a></p>`)}
    ${l&&a`<${O} facts=${eo(l)} proof=${i} />`}
    ${l&&a`<details class="opens">
      <summary>${t("原文","The entry in full")}</summary>
      <${O} facts=${to(l)} proof=${i} />
    </details>`}
    <${C} proof=${i} indexes=${[o]} />
    <p class="below">
      <button class="quiet" onClick=${()=>oo(o)}>${t("保存回执","Save the receipt")}</button>
      ${o>0&&a`<a class="button quiet" href=${f("leaf",`${o-1}`)}>${t("上一条","Previous")}</a>`}
      <a class="button quiet" href=${f("leaf",`${o+1}`)}>${t("下一条","Next")}</a>
    </p>
  </article>`}$();var X=50;async function so(e){let{size:o}=await k("v1/ledger"),n=e&&/^\d+$/.test(e)?Number(e):Math.max(0,o-X);if(n>=o)return{from:o,size:o,leaves:[]};let{data:s}=await k(`v1/leaves?from=${n}&limit=${X}`);return{from:n,size:o,leaves:s.reverse()}}function no({batch:e,figures:o,credits:n,points:s}){if(o)return P(o.reduce((i,{grams:l})=>i+BigInt(l),0n));if(e?.grams)return P(e.grams);if(n?.length)return P(n.reduce((i,{amount:l})=>i+BigInt(l),0n));let[r]=s??[];return r?t(`${d(r.amount)} 积分`,`${d(r.amount)} points`):""}function ro({leaf:e}){let{type:o="",time:n=0,outcome:s="",effects:r}=e.value??{},i=s==="refused";return a`<${I}
    link=${f("leaf",`${e.leaf_index}`)}
    title=${J(o,s)}
    amount=${i?"":no(r??{})}
    below=${t(`第 ${d(e.leaf_index)} 条 · ${L(n)}`,`No. ${d(e.leaf_index)} · ${L(n)}`)}
    isOff=${i}
  />`}function at({query:e}){let o=e.get("from"),{value:n,check:s,problem:r}=M(`log ${o}`,()=>so(o));if(!n)return w({check:s,problem:r});let{from:i,size:l,leaves:c}=n,m=p=>`${f("log")}?from=${Math.max(0,p)}`;return a`<article>
    <h1>${t("每一条记录","Every entry")}</h1>
    <p class="soft">
      ${t(`共 ${d(l)} 条。只能往后加，写下的谁也改不了。`,`${d(l)} entries. New ones are added at the end, and nobody can change what is there.`)}
    </p>
    <ol class="entries">${c.map(p=>a`<${ro} leaf=${p} />`)}</ol>
    <p class="below">
      ${i>0&&a`<a class="button quiet" href=${m(i-X)}>${t("更早的","Earlier")}</a>`}
      ${i+X<l&&a`<a class="button quiet" href=${m(i+X)}>${t("更新的","Later")}</a>`}
      <a class="button quiet" href=${f("blocks")}>${t("区块","Blocks")}</a>
    </p>
  </article>`}$();$();async function it(e,o){let n=[];for(let s="";s!==null;){let r=await k(F(e,{...o,limit:500,cursor:s}));n.push(...r.data),s=r.next}return n}var ao=({per_account:e,in_all:o})=>[e.points,e.grams,o.points,o.grams].some(n=>n!==null);async function io(){let[e,o]=await Promise.all([it("v1/decisions",{}),it("v1/proposals",{state:"executed"})]),n=new Map(e.map(({leaf_index:c,time:m})=>[c,m])),s=e.filter(({type:c})=>c==="role.limit").map(async({leaf_index:c})=>({leaf:c,...(await Ee(c)).body})),r=o.filter(({action:c})=>c.type==="role.limit").map(({leaf_index:c,action:m})=>({leaf:c,...m.body})),i=[...await Promise.all(s),...r].sort((c,m)=>c.leaf-m.leaf);return[...new Map(i.map(c=>[c.member,{...c,time:n.get(c.leaf)??0}])).values()].filter(ao)}var ue=({points:e,grams:o})=>[e!==null&&t(`${d(e)} 积分`,`${d(e)} points`),o!==null&&P(o)].filter(Boolean).join(t("、"," and "));function lo({of:e}){let o=N(),{value:n,check:s,problem:r}=M("custody limits",io);if(!n)return We({check:s,problem:r})||R();let i=n.filter(({member:l})=>!e||l===e);return i.length?a`<div>
    ${i.map(({member:l,leaf:c,time:m,per_account:p,in_all:u})=>a`<p data-custody=${l}>
      ${!e&&a`<b>${z("members",l,o)}</b><br />`}
      ${ue(p)&&a`${t("每个账户：","From one account: ")}${ue(p)}<br />`}
      ${ue(u)&&a`${t("全部账户合计：","From all accounts together: ")}${ue(u)}<br />`}
      <a class="soft" href=${f("leaf",`${c}`)}>${t(`${x(m)}决定`,`Decided on ${x(m)}`)}</a>
    </p>`)}
  </div>`:a`<p>${t("没有规定额度。","No limit was decided.")}</p>`}function je({of:e=null}){let[o,n]=te(!1);return a`<details class="opens" data-custody-limits onToggle=${s=>n(s.currentTarget.open)}>
    <summary>${t("没有密钥的账户：每天代办的额度","Daily limits for accounts without a key")}</summary>
    <p class="soft">
      ${t("有些账户没有自己的密钥，例如导入的公交卡，由开户单位代办。超过额度，就要登记方一起签名。","Some accounts have no key of their own, such as those of imported cards. The member that opened them signs for them. Above the limit, a registrar has to sign, too.")}
    </p>
    ${o&&a`<${lo} of=${e} />`}
  </details>`}var lt=e=>[...new Set(e.flatMap(({scope:o})=>o).map(o=>S(o)))].join(t("、",", ")),co={operator:()=>t("可以记账和签名","may keep the books and sign them"),provider:e=>t(`报来：${lt(e)}`,`reports: ${lt(e).toLowerCase()}`),verifier:()=>t("核查别人报来的数字","checks what others report"),merchant:()=>t("可以用积分换东西","gives things for points"),programme:()=>t("发积分","awards points"),registrar:()=>t("登记减排量","registers what was saved"),acquirer:()=>t("替小商户结算","settles for small shops")},mt=({roles:e})=>{let o=Date.now();return e.filter(({from:n,until:s})=>(n??0)<=o&&(!s||s>o))},Z=(e,o)=>mt(e).some(({role:n})=>n===o),ct=({nodes:e})=>e.some(({until:o})=>o===null);function Be(e,o){let n=mt(e).filter(({role:r})=>r!==o);return[...new Set(n.map(({role:r})=>r))].map(r=>co[r]?.(n.filter(({role:i})=>i===r))??r)}function pt({status:e,removed_at:o}){return e==="suspended"?t("暂停参加","suspended"):e==="removed"?o?t(`${x(o)}退出`,`left on ${x(o)}`):t("已退出","has left"):""}var mo=()=>[{name:t("简称","Id"),plain:({member:e})=>e},{name:t("名称","Name"),plain:({name:e,member:o})=>g(e,o)},{name:t("地区","Region"),plain:({region:e})=>B(e)},{name:t("做什么","What it does"),plain:e=>Be(e).join("; ")},{name:t("状态","State"),plain:({status:e})=>e}],de=({title:e,rows:o,known:n})=>o.length?a`<section>
        <h2>${e}</h2>
        <ol class="entries">
          ${o.map(s=>a`<${I}
            link=${f("members",s.member)}
            title=${g(s.name,s.member)}
            amount=${pt(s)}
            below=${Be(s,n).join(t("；","; "))}
            isOff=${s.status!=="active"}
          />`)}
        </ol>
      </section>`:null;function po(){let e=W(F("v1/members",{limit:500}));if(e.problem)return e.problem;if(!e.isDone)return R();if(!e.rows.length)return a`<${_} />`;let o=({status:i})=>i==="active",n=({acquirer:i})=>i!==null,s=e.rows.filter(i=>o(i)&&!n(i)),r=s.filter(ct);return a`<article>
    <h1>
      ${r.length===1?t("一家单位记这本账","One organisation keeps this ledger"):t(`${d(r.length)} 家单位一起记这本账`,`${d(r.length)} organisations keep this ledger together`)}
    </h1>
    <p class="soft">
      ${r.length>1?t("谁也不能单独改。每一条都由它们各自重算、各自签名。","None of them can change it alone. Each computes every entry again, and signs."):t("现在只有它一家重算和签名。","So far only this one computes the entries and signs them.")}
    </p>
    <${de} title=${t("记账的单位","They keep the books")} rows=${r} known="operator" />
    <${de} title=${t("其他单位","They take part")} rows=${s.filter(i=>!ct(i))} />
    <${de} title=${t("商户","Shops")} rows=${e.rows.filter(i=>o(i)&&n(i))} />
    <${de} title=${t("暂停或退出的","Suspended, or no longer here")} rows=${e.rows.filter(i=>!o(i))} />
    ${e.rows.some(i=>Z(i,"operator"))&&a`<section><${je} /></section>`}
    <p class="below">
      ${e.more&&a`<button class="quiet" onClick=${e.more}>${t("更多","More")}</button>`}
      <button class="plain" onClick=${()=>ie(t("单位","members"),mo(),e.rows)}>${t("存为表格","Save as a table")}</button>
    </p>
  </article>`}function fo(e,o){let n=(s,r)=>JSON.stringify(s)===JSON.stringify(r)?{told:s,proven:r}:{};return[{name:t("名称","Name"),shown:a`${e.name.zh} <span lang="en">${e.name.en}</span>`,...n(e.name,o?.name)},{name:t("地区","Region"),shown:B(e.region),...n(e.region,o?.region)},{name:t("简称","Short name"),shown:a`<code>${e.member}</code>`},{name:t("表决权","Vote"),shown:e.governs?t("有","yes"):t("没有","no")},...e.obligations.map(({scheme:s,owed:r})=>({name:t("还要补偿","Still owes"),shown:`${P(r)} (${s})`})),{name:t("签名用的密钥","Keys for signing"),shown:e.keys.map(s=>a`<div><code>${s.keyid}</code> ${T(s.from)}${s.types&&a`<br /><small data-service>${t("服务密钥，只能签署：","Service key, signs only: ")}${s.types.join(", ")}</small>`}</div>`)}]}var uo=({shops:e})=>e.length?a`<section>
        <h2>${t("它负责的商户","Its shops")}</h2>
        <ol class="entries">${e.map(o=>a`<${I} link=${f("members",o.member)} title=${g(o.name,o.member)} />`)}</ol>
      </section>`:null;function $o({id:e}){let{value:o,check:n,problem:s}=b(`v1/members/${encodeURIComponent(e)}`),{value:r}=b(F("v1/members",{acquirer:e})),i=_e();if(!o)return w({check:n,problem:s});let{members:l=[]}=i.value?.genesis??{},c=l.find(h=>h.member===e),m={leaves:c?[c]:[],isDone:!0,failed:null},p=fo(o,c),u=pt(o);return a`<article>
    <${se} facts=${p} proof=${m} />
    <section>
      <h1>${g(o.name,e)}</h1>
      ${u&&a`<p><b>${u}</b> ${o.successor&&a`<a href=${f("members",o.successor)}>${t("接替的单位","Who took over")}</a>`}</p>`}
      <ul class="works">${Be(o).map(h=>a`<li>${h}</li>`)}</ul>
      ${Z(o,"merchant")&&a`<p><a href="${f("offers")}?merchant=${e}">${t("在这里能换什么","What points buy here")}</a></p>`}
    </section>
    <${uo} shops=${r?.data??[]} />
    ${Z(o,"provider")&&a`<section><h2>${t("它报来的","What it reported")}</h2><${Q} filters=${{provider:e}} least=${10} /></section>`}
    ${Z(o,"verifier")&&a`<section>
      <h2>${t("它核查过的","What it checked")}</h2>
      <${Q} keep=${h=>h.verifier===e} least=${10} />
    </section>`}
    ${Z(o,"operator")&&a`<${je} of=${e} />`}
    <details class="opens"><summary>${t("登记的资料","What is registered")}</summary><${O} facts=${p} proof=${m} /></details>
  </article>`}function ft({rest:[e]}){return e?a`<${$o} id=${e} />`:a`<${po} />`}$();$();var ho=[[/coffee|咖啡/i,"...#..#..../..#..#...../.........../.#######.../.#######.#./.########../..#####..../###########"],[/tea|茶/i,"......##.../.....##..../.....#...../.#######.../.#######.#./.########../..#####..../###########"],[/bag|袋/i,"...#####.../...#...#.../.#########./.#########./.#########./.#########./.#########./.#########."],[/\bcup\b|杯/i,"....###..../..#######../.........../..#######../..#######../...#####.../...#####.../...#####..."],[/metro|subway|bus|ride|地铁|公交|票/i,"..#######../.#########./.##.....##./.##.....##./.#########./.#..###..#./.#########./..#.....#.."],[/charg|kwh|充电|度/i,".....###.../....###..../...###...../..#######../....####.../....###..../...##....../...#......."],[/park|停车/i,"..######.../..##...##../..##...##../..######.../..##......./..##......./..##......./..##......."],[/voucher|yuan|券|元/i,"###########/#..#...#..#/#...#.#...#/...#####.../.....#...../#..#####..#/#....#....#/###########"],[/bike|bicycle|骑|单车/i,"...##....../....#..##../..#######../.###.#.###./#...###...#/#...#.#...#/.###...###./..........."]],go="...##.##.../....###..../###########/####.#.####/###########/.####.####./.####.####./.####.####.";function Me({of:e}){let n=(ho.find(([s])=>s.test(e))?.[1]??go).split("/").flatMap((s,r)=>[...s].map((i,l)=>i==="#"?`M${l*8+2} ${r*8+2}h6v6h-6z`:""));return a`<svg class="house picture" viewBox="0 0 90 66" aria-hidden="true">
    <path class="front" d="M0 0h90v66H0z" /><path class="lamps" d=${n.join("")} />
  </svg>`}function ut(){let{value:e}=b("v1/programmes?limit=500");return new Map(e?.data.map(o=>[o.slug,o]))}var wo=({stock:e})=>e?t(`还有 ${d(e.remaining)} 份`,`${d(e.remaining)} left`):t("不限量","no limit"),yo=({stock:e})=>e?.remaining==="0";function $e(e){return yo(e)?t("换完了","all gone"):e.open?"":e.state==="open"&&e.opens_at>Date.now()?t(`${x(e.opens_at)}开始`,`from ${x(e.opens_at)}`):t("现在不能换","not open now")}function dt({price:e},o){if(!o)return"";let{grams:n,points:s}=o.rate,r=P((BigInt(e)*BigInt(n)+BigInt(s)-1n)/BigInt(s));return t(`少排 ${r}就够`,`for ${r} of CO₂ saved`)}var $t=({offer:e,title:o})=>`${e} ${o.zh} ${o.en}`;function bo({offer:e,programme:o,where:n}){let s=$e(e);return a`<li class=${s?"off":"lit"}>
    <${Me} of=${$t(e)} />
    <h2><a href=${f("offers",e.offer)}>${g(e.title,e.offer)}</a></h2>
    <p><b>${d(e.price)}</b> ${g(o?.title,e.programme)}</p>
    <p class="soft">${n}${t("，",", ")}${s||dt(e,o)}</p>
  </li>`}var vo=e=>new Map([...e].map(([o,{title:n}])=>[o,n]));function ko({query:e}){let o=N(),n=ut(),s=[{name:"programme",title:t("哪种积分","Which points"),options:xe(vo(n))},{name:"merchant",title:t("在哪里","Where"),options:xe(o)},{name:"open",title:t("状态","State"),options:[["true",t("现在能换","open now")]]}],r=Object.fromEntries(s.map(({name:c})=>[c,e.get(c)])),i=W(F("v1/offers",r)),l=[...i.rows].sort((c,m)=>+!!$e(c)-+!!$e(m)||Number(c.price)-Number(m.price));return a`<article>
    <h1>${t("积分能换什么","What points buy")}</h1>
    <p class="soft">${t("少排二氧化碳就有积分。在钱包里选一样，到店出示取货码。","Saving CO₂ gives points. Choose something in your wallet, and show its code in the shop.")}</p>
    <${me} filters=${s} query=${e} />
    ${i.problem}
    ${!i.isDone&&!i.problem&&a`<${R} />`}
    ${i.isDone&&!l.length&&a`<${_} />`}
    <ul class="shelf">
      ${l.map(c=>a`<${bo} offer=${c} programme=${n.get(c.programme)} where=${g(o.get(c.merchant),c.merchant)} />`)}
    </ul>
    ${i.more&&a`<p><button class="quiet" onClick=${i.more}>${t("更多","More")}</button></p>`}
  </article>`}function Po({refund_days:e}){return e?t(`${e} 天内可以退`,`within ${e} ${e===1?"day":"days"}`):t("不退","none")}function xo(e,o){return[{name:t("价格","Price"),shown:`${d(e.price)} ${t("积分","points")}`,told:e.price,proven:o.price},{name:t("数量","Stock"),shown:wo(e)},{name:t("一次最多","At most at once"),shown:e.quantity_max,told:e.quantity_max,proven:o.quantity_max},{name:t("什么时候","When"),shown:`${T(e.opens_at)} – ${T(e.closes_at)}`,told:[e.opens_at,e.closes_at],proven:o.opens_at&&[o.opens_at,o.closes_at]},{name:t("退换","Refund"),shown:Po(e),told:e.refund_days,proven:o.refund_days},{name:t("取货码","Pickup code"),shown:e.pickup?t("要出示","needed"):t("不用","not needed")},{name:t("编号","Id"),shown:a`<code>${e.offer}</code>`}]}function Oo({id:e}){let o=N(),n=ut(),{value:s,check:r,problem:i}=b(`v1/offers/${encodeURIComponent(e)}`),l=s?[s.leaf_index]:[],c=A(l);if(!s)return w({check:r,problem:i});let[m]=c.leaves,p=m?.body.offer===s.offer?m.body:{},u=n.get(s.programme),h=$e(s);return a`<article>
    <div class="offer ${h?"off":"lit"}">
      <${Me} of=${$t(s)} />
      <div>
        <h1>${g(s.title,s.offer)}</h1>
        <p class="big">${d(s.price)} ${g(u?.title,s.programme)}</p>
        <p>${z("members",s.merchant,o)}${t("，",", ")}${h||dt(s,u)}</p>
        ${!h&&a`<p><a class="button" href=${f("wallet")}>${t("打开钱包去换","Get it with my wallet")}</a></p>`}
      </div>
    </div>
    <section>
      <${Je} facts=${xo(s,p)} proof=${c} />
      <details class="opens">
        <summary>${t("谁签了名","Who signed")}</summary>
        <${C} proof=${c} indexes=${l} />
      </details>
    </section>
  </article>`}function ht(e){let[o]=e.rest;return o?a`<${Oo} id=${o} />`:a`<${ko} ...${e} />`}$();$();var gt={"credit.cancel":["取消减排量","Cancel grams"],"event_key.add":["新增源事件密钥","Add a key for event tags"],"factors.publish":["发布因子集","Publish a factor set"],"key.add":["为成员新增密钥","Give a member a key"],"key.revoke":["作废成员的密钥","Revoke a key of a member"],"member.admit":["接纳成员","Admit a member"],"member.remove":["移除成员","Remove a member"],"member.rename":["成员更名","Rename a member"],"member.restore":["恢复成员","Restore a member"],"member.suspend":["暂停成员","Suspend a member"],"membership.decide":["变更节点","Change the nodes"],"methodology.publish":["发布方法学","Publish a methodology"],"methodology.withdraw":["停用方法学","Withdraw a methodology"],"programme.publish":["发布积分计划","Publish a points programme"],"role.end":["终止角色","End a role"],"role.grant":["授予角色","Grant a role"],"role.limit":["限制托管成员每天代办的额度","Limit what a custodian does alone"],"scheme.publish":["发布碳普惠机制","Publish a scheme"],"scheme.review":["规定核查结论的签署人数","Set how many people sign a verdict"],"threshold.set":["修改决定所需的票数","Set how many votes a decision needs"]},wt=e=>gt[e]?t(...gt[e]):e;var yt=()=>[["open",t("正在投票","open")],["executed",t("通过了","agreed")],["failed",t("通过了，但没能执行","agreed, but could not be carried out")],["rejected",t("没有通过","rejected")],["withdrawn",t("撤回了","withdrawn")],["expired",t("过期了","expired")]],he=e=>yt().find(([o])=>o===e)?.[1]??e,ge=({votes:e})=>e.filter(({approve:o})=>o).length;function So({action:e}){let{member:o,name:n,title:s,document:r="{}",ref:i}=e.body;try{return g(n??s??JSON.parse(r).title,o??i??"")}catch{return o??""}}function Ce(e){let o=So(e);return wt(e.action.type)+(o&&t(`：${o}`,`: ${o}`))}var Vo=()=>[{name:t("编号","Id"),plain:({id:e})=>e},{name:t("提案","Proposal"),plain:Ce},{name:t("谁提出","By"),plain:({opener:e})=>e},{name:t("状态","State"),plain:({state:e})=>he(e)},{name:t("赞成","In favour"),plain:ge},{name:t("截止","Until"),plain:({expires_at:e})=>new Date(e).toISOString()}];function jo({query:e}){let o=N(),n=W(F("v1/proposals",{state:e.get("state")})),s=r=>{let{id:i,state:l,opener:c,opened_at:m,needed:p}=r,u=g(o.get(c),c);return{link:f("proposals",i),title:Ce(r),isOff:!["open","executed"].includes(l),amount:p===null?"":`${ge(r)} / ${p}`,below:t(`${he(l)} · ${u}，${x(m)}`,`${he(l)} · ${u}, ${x(m)}`)}};return a`<article>
    <h1>${t("他们一起决定了什么","What they decide together")}</h1>
    <p class="soft">${t("新的单位、算法和规则，都要投票。","New members, methods and rules need their votes.")}</p>
    <${me} filters=${[{name:"state",title:t("状态","State"),options:yt()}]} query=${e} />
    <${le} name=${t("提案","proposals")} fields=${Vo()} list=${n} row=${s} />
  </article>`}function Bo({id:e}){let o=N(),{value:n,check:s,problem:r}=b(`v1/proposals/${encodeURIComponent(e)}`),{value:i}=b(`v1/commands/${encodeURIComponent(e)}`),l=i?.leaf_index===void 0?[]:[i.leaf_index],c=A(l);if(!n)return w({check:s,problem:r});let[m]=c.leaves,{action:p}=m?.leaf.id===e?m.body:{},u=E=>a`<div>${z("members",E,o)}</div>`,h=E=>n.votes.filter(ye=>ye.approve===E).map(({member:ye})=>u(ye)),y=[{name:t("原文","In full"),shown:a`<pre>${JSON.stringify(n.action.body,null,1)}</pre>`,told:n.action,proven:p}],we=[{name:t("谁提出","By"),shown:u(n.opener)},{name:t(`赞成 ${d(ge(n))} 家`,`${d(ge(n))} in favour`),shown:h(!0)},{name:t("反对","Against"),shown:h(!1)},{name:t("还没有投","Have not voted"),shown:n.missing.map(u)},{name:t("截止","Until"),shown:T(n.expires_at)}].filter(({shown:E})=>!Array.isArray(E)||E.length>0);return a`<article>
    <${se} facts=${y} proof=${c} />
    <h1>${Ce(n)}</h1>
    <p class="big">${he(n.state)}</p>
    <${O} facts=${we} proof=${c} />
    <details class="opens"><summary>${t("提案的原文","The proposal in full")}</summary><${O} facts=${y} proof=${c} /></details>
    <details class="opens"><summary>${t("谁签了名","Who signed")}</summary><${C} proof=${c} indexes=${l} /></details>
  </article>`}function bt(e){let[o]=e.rest;return o?a`<${Bo} id=${o} />`:a`<${jo} ...${e} />`}$();$();var q=500;async function ee(e){try{return await k(e)}catch(o){if(o instanceof Te&&[400,404].includes(o.problem.status))return null;throw o}}var Mo={"activity.submit":"batches","credit.retire":"retirements","proposal.open":"proposals"};async function Pt(e){let[o,n]=await Promise.all([ee(`v1/commands/${e}`),ee(`v1/keys/${e}`)]),s=[],{type:r="",leaf_index:i,status:l}=o??{};if(i!==void 0){let c=l==="applied"?Mo[r]:void 0;c&&s.push({title:Qe(r),link:f(c,e)}),s.push({title:`${t("日志条目","Entry")} ${i}: ${J(r,l)}`,link:f("leaf",`${i}`)})}return n&&s.push({title:`${t("密钥属于","A key of")} ${n.owner}`,link:f("members",n.owner)}),s}async function xt(e){let o=[],{ledger:n,size:s}=await k("v1/ledger");e===n&&o.push({title:t("本账本的编号","The id of this ledger"),link:f("leaf","0")});for(let m of["methodologies","factors"]){let{data:p}=await k(`v1/${m}?limit=500`),u=p.filter(h=>h.digest===e);o.push(...u.map(({ref:h})=>({title:h,link:f(m,h)})))}let r=await ee(`v1/vouchers/${e}`);if(r){let m=f("leaf",`${r.leaf_index}`);o.push({title:`${t("兑换券","Voucher")}: ${r.offer}`,link:m})}let{data:i}=await k(`v1/blocks?limit=${q}`);for(let{index:m,hash:p,root:u}of i)(p===e||u===e)&&o.push({title:`${t("区块","Block")} ${m}`,link:f("blocks",`${m}`)});let l=Math.max(0,s-q),{data:c}=await k(`v1/leaves?from=${l}&limit=${q}`);for(let{leaf_index:m,hash:p,text:u}of c)(p===e||u.includes(e))&&o.push({title:`${t("日志条目","Entry")} ${m}`,link:f("leaf",`${m}`)});return o}async function vt(e){let[o,n]=await Promise.all([ee(`v1/leaves/${e}`),ee(`v1/blocks/${e}`)]),s=[];return o&&s.push({title:`${t("日志条目","Entry")} ${e}`,link:f("leaf",e)}),n&&s.push({title:`${t("区块","Block")} ${e}`,link:f("blocks",e)}),s}async function Co(){let e=async(s,r)=>(await k(`v1/${s}?limit=500`)).data.map(r),o=s=>r=>({page:s,name:r.ref,title:r.title});return(await Promise.all([e("members",({member:s,name:r})=>({page:"members",name:s,title:r})),e("methodologies",o("methodologies")),e("factors",o("factors")),e("offers",({offer:s,title:r})=>({page:"offers",name:s,title:r})),e("programmes",({slug:s,title:r})=>({page:"supply",name:s,title:r})),e("classes",s=>({page:"supply",name:s.class,title:null}))])).flat()}async function kt(e){let o=e.toLowerCase();return(await Co()).filter(({name:n,title:s})=>`${n} ${s?.zh} ${s?.en}`.toLowerCase().includes(o)).map(({page:n,name:s,title:r})=>({...r?{title:g(r),name:s}:{title:s},link:n==="supply"&&r?f("supply"):f(n,s)}))}async function Fo(e){let{ledger:o,size:n}=await k("v1/ledger"),s=Math.max(0,n-q),[r,i]=await Promise.all([k(`v1/activities?limit=${q}`),k(`v1/leaves?from=${s}&limit=${q}`)]),l=[...r.data.map(({id:p})=>p),...i.data.map(({text:p})=>/"id":"([0-9a-f]{32})"/.exec(p)?.[1]??"")],c=[...new Set(l)].filter(p=>p.startsWith(e)).slice(0,8),m=(await Promise.all(c.map(Pt))).flat();return o.startsWith(e)&&m.push(...await xt(o)),m}function Ot(e){let o=e.toLowerCase().replace(/…[0-9a-f]*$/,"");if(/^[0-9a-f]{32}$/.test(o))return Pt(o);if(/^[0-9a-f]{64}$/.test(o))return xt(o);let n=/^\d{1,15}$/.test(e);if(!/^[0-9a-f]{8,31}$/.test(o))return n?vt(e):kt(e);let s=[Fo(o),n?vt(e):kt(e)];return Promise.all(s).then(r=>r.flat())}function St({rest:[e=""]}){let{value:o,check:n,problem:s}=M(`search ${e}`,()=>Ot(e));return o?a`<article>
    <h1>${t(`找“${e}”`,`Search for “${e}”`)}</h1>
    <ol class="entries">${o.map(({title:r,link:i,name:l})=>a`<${I} link=${i} title=${r} below=${l&&a`<code>${l}</code>`} />`)}</ol>
    ${!o.length&&a`<p>
      ${t("没有找到。可以找单位和权益的名称、编号、第几条记录，以及最近 500 条里的哈希。个人账户不公开。","Nothing found. You can search for names, ids, numbers of entries, and digests of the newest 500 entries. Accounts of people are not public.")}
    </p>`}
  </article>`:w({check:n,problem:s})}$();function Vt({begin:e,places:o,told:n,own:s}){let r=p=>s?s[p]??"0":String(n[p]??"0"),i=o.map(([p,u])=>({title:u,amount:r(p)})),l=r(e),c=U(i.map(({amount:p})=>p))===BigInt(l),m=s?"checked":"told";return a`<div data-fact data-mark=${m}>
    <dl class="parts">
      ${i.filter(({amount:p})=>p!=="0").map(({title:p,amount:u})=>a`<div><dt>${p}</dt><dd>${d(u)}</dd></div>`)}
      <div class="total"><dt>${t("一共","In all")} <${V} is=${m} /></dt><dd>${d(l)}</dd></div>
    </dl>
    ${!c&&a`<p class="alarm" role="alert"><strong>${t("各部分加起来不等于总数。","The parts do not add up to the total.")}</strong></p>`}
  </div>`}function jt({amounts:e,isOwn:o}){let n=o?"checked":"told";return a`<dl class="parts" data-fact data-mark=${n}>
    ${e.map(([s,r],i)=>a`<div><dt>${s} ${i===0&&a`<${V} is=${n} />`}</dt><dd>${d(r)}</dd></div>`)}
  </dl>`}function To({told:e,own:o}){let{issued:n=0,reversed:s=0,retired:r=0}=o??e,i=[[t("已公布的减排量","published savings"),BigInt(n)-BigInt(s)],[t("已注销","retired"),BigInt(r)]];return a`<${jt} amounts=${i} isOwn=${!!o} />`}function Lo({row:e,books:o}){let{held:n=0,redeemed:s=0}=o?o.points[e.slug]??{}:e.supply,r=[[t("已兑换","spent"),BigInt(s)],[t("等着取货","reserved"),BigInt(n)]];return a`<${jt} amounts=${r} isOwn=${!!o} />`}var Io=e=>Object.fromEntries(["issued",...fe().map(([o])=>o)].map(o=>[o,String(e[o]??0)]));function Bt(e){let o=new Set(e.flatMap(n=>Object.keys(n)));return Object.fromEntries([...o].map(n=>[n,String(U(e.map(s=>s[n]??0)))]))}var Fe=e=>e.split(":")[1]??"";function Ro(e,o){let n=Object.entries(e?.credits??{}).filter(([s])=>o(s));return n.length?Bt(n.map(([,s])=>s)):void 0}function Mt({title:e,rows:o,own:n,link:s}){let r=Bt(o.map(Io));return a`<section>
    <h2>${e}</h2>
    ${o.some(({reserved:i})=>i===null)?a`<${To} told=${r} own=${n} />`:a`<${Vt} begin="issued" places=${fe()} told=${r} own=${n} />`}
    <p><a href=${s}>${t("这些减排量的来历","Where these grams come from")}</a></p>
  </section>`}function No({rows:e,books:o}){let n=[...new Set(e.map(s=>Fe(s.class)))];return a`<div class="columns">
    ${n.map(s=>a`<${Mt}
      title=${S(s)}
      rows=${e.filter(r=>Fe(r.class)===s)}
      own=${Ro(o,r=>Fe(r)===s)}
      link="${f("batches")}?methodology=${encodeURIComponent(s)}"
    />`)}
  </div>`}function Wo({row:e,books:o}){let[,n="",s="",r=""]=e.class.split(":"),i=[S(n),B(s),r].join(t("，",", "));return a`<${Mt} title=${i} rows=${[e]} own=${o?.credits[e.class]} link=${Ye(e.class)} />`}function _o({row:e,books:o}){let{supply:n,slug:s,title:r,rate:i}=e;return a`<section>
    <h2>${g(r,s)}</h2>
    <p class="soft">
      ${t(`少排 ${d(i.grams)} 克得 ${d(i.points)} 分。`,`${d(i.grams)} g give ${d(i.points)} ${i.points==="1"?"point":"points"}.`)}
    </p>
    ${n.awarded===null?a`<${Lo} row=${e} books=${o} />`:a`<${Vt} begin="awarded" places=${Se()} told=${n} own=${o?.points[s]} />`}
    <p><a href="${f("offers")}?programme=${s}">${t("这些积分能换什么","What they buy")}</a></p>
  </section>`}var Eo=()=>({grams:t("每一克现在在哪里","Where every gram is"),note:t("单位是克。各部分加起来，正好是发放过的总数。","In grams. The parts add up to all that was ever issued."),points:t("每一个积分在哪里","Where every point is")}),Do=()=>({grams:t("公布了多少，注销了多少","What was published and retired"),note:t("单位是克。为保护个人隐私，减排量要等涉及的人数足够多才公布；每种方式、每个城市、每一年的误差不到一吨。发放了多少积分不公开。","In grams. For privacy, savings are published once they cover enough people. The total of each method, city and year is within a tonne. Points awarded are not public."),points:t("兑换了多少积分","How many points were spent")});function Ct({rest:[e]}){let o=b("v1/classes?limit=500"),n=b("v1/programmes?limit=500"),s=b("v1/ledger"),{books:r,hint:i}=ce();if(!o.value)return w(o);if(!n.value)return w(n);if(!s.value)return w(s);let l=s.value.rules<4?Eo():Do(),c=o.value.data.filter(m=>!e||m.class===e);return a`<article>
    <h1>${l.grams}</h1>
    <p class="soft">${l.note}</p>
    ${i}
    ${!c.length&&a`<${_} />`}
    ${e?c.map(m=>a`<${Wo} row=${m} books=${r} />`):a`<${No} rows=${c} books=${r} />`}
    ${!e&&a`<h1>${l.points}</h1>
      <div class="columns">${n.value.data.map(m=>a`<${_o} row=${m} books=${r} />`)}</div>`}
  </article>`}$();var Ao=()=>[{who:t("商户","Shops"),what:t("顾客用积分换东西，您在收银台确认。需要一把收银台密钥。","Customers pay with points, and you confirm it at the till. You need the key of a till."),link:f("shop"),title:t("打开收银台","Open the till")},{who:t("核查机构","Verifiers"),what:t("抽查一批批出行，签署结论。需要核查机构的密钥。","Look at samples of each batch, and sign what you found. You need the key of a verifier."),link:f("verifier"),title:t("打开核查台","Open the verifier's desk")},{who:t("钱包和小程序的开发者","Developers of wallets and apps"),what:t("这里的每个数字、每笔兑换，都可以通过接口完成。","Every figure and every purchase on these pages is also there for your program."),link:`${D()}pages/api.html`,title:t("看接口说明","Read the API reference")},{who:t("市政大厅、展厅","Town halls"),what:t("一块大屏，自己更新，路过的人用手机就能核对。","A page for a large screen. It follows the ledger, and passers-by check it with their phones."),link:f("wall"),title:t("打开大屏","Open the wall")},{who:t("想自己核对的人","Careful people"),what:t("把这些网页存成一个文件，从自己的硬盘打开，就不必相信任何网站。","Keep these pages as a file on your own disk. Then you need not trust any site."),link:be?f("verify"):"pages/tanji.html",title:be?t("验证文件","Check a file"):t("保存网页","Save the pages")}];function Ft(){return a`<article>
    <h1>${t("商户、核查机构、开发者","For shops, verifiers and developers")}</h1>
    ${Ao().map(({who:e,what:o,link:n,title:s})=>a`<div class="card">
        <h2>${e}</h2>
        <p>${o}</p>
        <p><a href=${n}>${s}</a></p>
      </div>`)}
  </article>`}export{Tt as batches,Ze as blocks,ot as factors,st as figures,rt as leaf,at as log,ft as members,tt as methodologies,ht as offers,bt as proposals,Lt as retirements,St as search,Ct as supply,Ft as work};
