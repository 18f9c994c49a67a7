import{b as Mt,c as At}from"./part-UIER7S5P.js";import{Ab as Y,B as Ue,Ba as K,Ca as He,Cb as xe,D as re,Ea as Ge,Ec as de,Fa as Qe,Fb as at,Fc as kt,H as G,Ha as w,I as Q,Ia as We,Ic as xt,Ja as qe,K as _,Ka as Ke,Kb as ct,Kc as St,La as oe,Lc as Oe,M as c,Ma as Ze,Nb as C,Nc as Ot,Oa as ae,Pb as lt,Pc as Ct,Qa as Xe,Qc as Pt,Sb as P,T as ve,Ta as Ye,Tb as T,U as se,V as Ee,Va as N,W as ie,Wa as R,X as J,Xa as ce,Z as L,bb as et,cb as U,d as f,f as $e,g as be,gb as Z,hb as tt,hc as E,ic as mt,j as h,jc as dt,k as _e,kc as Se,l as Je,m as Le,mc as pt,n as ee,nc as D,o as te,oc as z,pc as ut,q as A,qa as ze,qc as le,r as we,ra as W,rc as ft,sa as I,sc as gt,t as s,ta as ke,tb as nt,tc as me,u as Ie,ub as X,uc as ht,va as V,vb as rt,vc as yt,w as j,wb as st,wc as $t,x,xb as it,xc as bt,y as ne,yc as wt,za as q,zb as ot,zc as vt}from"./part-XZ2LPZL5.js";f();f();function jt({filters:e,query:t}){let n=e.flatMap(({name:i,options:o})=>o.filter(([a])=>t.get(i)===a)),r=n.map(([,i])=>i).join(s("，",", "));return c`<details class="opens choose" open=${n.length>0}>
    <summary>${r?s(`只看：${r}`,`Only: ${r}`):s("筛选","Filter")}</summary>
    <div class="filters">
      ${e.map(({name:i,title:o,options:a})=>c`<label>
          ${o}
          <select
            onChange=${m=>{location.hash=_e(i,m.currentTarget.value)}}
          >
            <option value="">${s("全部","All")}</option>
            ${a.map(([m,l])=>c`<option value=${m} selected=${t.get(i)===m}>${l}</option>`)}
          </select>
        </label>`)}
    </div>
  </details>`}f();var yr=e=>/^20\d\d(-(0[1-9]|1[0-2]|Q[1-4]))?$/.test(e),Pe=()=>te(Date.now()).slice(0,7),H=(e,t)=>new Date(Date.UTC(Number(e.slice(0,4)),Number(e.slice(5))-1+t)).toISOString().slice(0,7),$r=e=>e.reduce((t,n)=>t+(Date.parse(H(n,1))-Date.parse(n))/864e5,0);function ln(e,t){let n=[];for(let r=e;r<=t;r=H(r,1))n.push(r);return n}function mn(e){let[t,n]=e.split("-");return n?n[0]==="Q"?[3,2,1].map(r=>H(`${t}-01`,3*Number(n[1])-r)):[e]:ln(`${t}-01`,`${t}-12`)}function dn(e,t){return t===1?e:e.slice(0,4)+(t===3?`-Q${Math.ceil(Number(e.slice(5))/3)}`:"")}function br(e){let t=mn(e);return dn(H(t[0]??"",-1),t.length)}function wr(e){let[t="",n]=e.split("-");return n?n[0]==="Q"?s(`${t}年第${"一二三四"[Number(n[1])-1]}季度`,`${n} ${t}`):_(e):s(`${t}年`,t)}var Ce=e=>ee(s("zh-CN","en-US"),{month:"short"},A(`${e}-01`));function vr(e){let[t="",n=""]=[e[0],e.at(-1)];return t===n?_(t):s(`${_(t)}至${Ce(n)}`,`${Ce(t)}–${Ce(n)} ${n.slice(0,4)}`)}f();var Vt=async()=>Pt(await N(),"2000-01","2099-12");async function Pr(e,t,n=""){let r=n?{Authorization:`Bearer ${n}`,"Tanji-Purpose":"report"}:{};return(await Ee(L("v1/report",{period:e,scheme:t}),"application/json",r)).json()}f();f();f();var Nt=()=>({counted:s("全部计入","counted"),cut:s("部分计入（达到上限）","counted in part, up to a cap"),capped:s("未计入（超过上限）","not counted, above a cap"),zero:s("没有减排","saved nothing"),ineligible:s("不符合条件","not eligible"),conflict:s("别处已经计入","counted elsewhere before")});function pn(e,{header:t}){let n=e.header;return[{name:s("报送单位","Reported by"),shown:e.provider,told:e.provider,proven:t.provider},{name:s("方法学","Methodology"),shown:c`<code>${e.methodology}</code>`,told:e.methodology,proven:t.methodology},{name:s("地区","Region"),shown:C(n?.region??""),told:n?.region,proven:t.region},{name:s("日期","Period"),shown:le(e),told:[n?.period_start,n?.period_end],proven:t.period_start&&[t.period_start,t.period_end]},{name:s("记录","Records"),shown:x(e.count),told:e.count,proven:t.count}]}function un(e,{submit:t}){let n=t?.leaf.effects,r=Object.entries(Nt()).filter(([i])=>e.counts[i]);return[{name:s("记录处理结果","Record outcomes"),shown:r.map(([i,o])=>c`<div>${x(e.counts[i])} ${o}</div>`),told:e.counts,proven:n?.counts}]}function fn({verdict:e}){if(!e.verdict)return[];let t={limited:s("有限保证","limited assurance"),reasonable:s("合理保证","reasonable assurance")};return[{name:s("核查的保证程度","Assurance"),shown:e.level&&t[e.level],...Y},{name:s("核查方式","Method"),shown:ut(e),...Y},...e.statement?[{name:s("核查说明","Verification statement"),shown:c`<pre>${e.statement}</pre>`,...Y}]:[],{name:s("核查报告的哈希","Digest of the report"),shown:c`<code>${e.report}</code>`,...Y}]}function gn(e,t){let n=t.issued,{first:r,last:i}=e.serials??{},o=(m,l="")=>m===null?s("不公开","not public"):x(m)+l,a=s(" 克"," g");return[{name:s("发放","Issued"),shown:o(e.grams,a),...z(e,t)},{name:s("其中缓冲储备","Of which buffer"),shown:o(e.reserved,a),told:e.reserved,proven:n.reserved},{name:s("积分","Points"),shown:o(e.points),told:e.points,proven:n.points},{name:s("减排量序号","Serial numbers"),shown:e.serials?`${x(r??0)} – ${x(i??0)}`:"–",told:[r,i],proven:n.first&&[n.first,n.last]},{name:s("减排量类别","Credit class"),shown:c`<a href=${h("supply",e.class)}>${e.class}</a>`}]}var Rt=(e,t)=>[...pn(e,t),...un(e,t),...fn(t),...e.grams==="0"?[]:gn(e,t)];f();var hn=864e5,Tt=e=>`${x(e)} ${s("克","g")}`,B=({title:e,time:t,amount:n="",is:r,children:i})=>c`<li class=${t===null?"coming":""}>
    <h2>${e} <small>${t&&Q(t)}</small></h2>
    <b class="amount" data-fact data-mark=${r}>${n}</b>
    <div>${i}</div>
  </li>`;function yn({batch:e,nameOf:t}){let[n,r]=[t(e.provider),T(e.methodology,e.count)],i=e.header?.corrects,o=e.corrects?s("查看被更正的批次","View the corrected batch"):s("查看被替换的批次","View the replaced batch");return c`<p>
    ${s(`${n}报送 ${r}。`,`${n} reported ${r}.`)}
    ${i&&c` <a href=${h("batches",i)}>${o}</a>`}
  </p>`}function $n(){let{value:e}=ce("v1/members?limit=500");return new Map(e?.data.flatMap(({member:t,keys:n})=>n.map(({keyid:r})=>[r,t])))}function bn({batch:e,signed:t,nameOf:n,whole:r}){let{revocations:i}=t,o=$n(),a=e.exact!==void 0,m=BigInt(e.grams??0),l=a?s("减排量的变化不单独公布，和其他批次合并公布。","The change in grams is published only together with other batches."):s("收回的数量将与其他更正合并公布。","The amount will be published together with other corrections.");return i.map((d,p)=>{let u=m;m=p===i.length-1&&!a?D(e)??0n:u-(d.grams??0n);let g=u-m,y=n(o.get(d.signers[0]??"")??e.provider),v=g?`−${Tt(g)}`:d.grams===null?"–":s("无变化","no change"),b=g===d.grams?"checked":r;return c`<${B} title=${s("更正","Corrected")} time=${d.time} amount=${v} is=${b}>
      <p>
        ${wt(e,d,y)}
        ${d.replacedBy&&c` <a href=${h("batches",d.replacedBy)}>${s("查看更正","Show the correction")}</a>`}
      </p>
      ${!g&&d.grams===null&&c`<p>${l}</p>`}
    <//>`})}var Dt=({submitted_at:e},t)=>t&&e?e+t.handling.attest_within_days*hn:null;function wn({batch:e,method:t}){let n=Dt(e,t),r=n?Q(n):"";return c`<${B} title=${s("核查","Verified")} time=${null} amount="–" is="told">
      <p>${r&&s(`待核查，截止 ${r}。`,`Pending, due by ${r}.`)}</p>
    <//>
    <${B} title=${s("发放","Issued")} time=${null} amount="–" is="told">
      <p>${s("核查通过后发放。","Credits are issued after verification.")}</p>
    <//>`}function Bt({proof:e,whole:t,...n}){let{batch:r,signed:i,nameOf:o,method:a}=n,m=r.grams!=="0",l=X({told:r.count,proven:i.header.count},e),d=X(z(r,i,m?void 0:"0"),e),p=l==="checked"&&d==="checked"?t:e.isDone?"told":"waiting",u=D(r),g=i.revocations.length?Tt:re;return c`<ol class="tally">
    <${B} title=${s("报送","Reported")} time=${r.submitted_at} is=${l}><${yn} ...${n} /><//>
    <${B} title=${s("计算","Calculated")} time=${r.submitted_at} is=${l}>
      <p>${ft(r)}</p>
    <//>
    ${r.state==="submitted"?c`<${wn} ...${n} />`:c`<${B}
          title=${s("核查","Verified")}
          time=${i.attest?.leaf.time??r.issued_at??Dt(r,a)}
          is=${i.attest?"checked":"told"}
        >
          <p>${gt(r,i,o(r.verifier))}</p>
        <//>`}
    ${m&&c`<${B} title=${s("发放","Issued")} time=${r.issued_at} amount=${r.grams===null?"–":g(r.grams)} is=${d}>
        <p>${ht(i)} ${yt(r)}</p>
        ${r.grams===null&&c`<p>${$t(i)}</p>`}
      <//>
      ${i.revocations.length>0&&c`<${bn} ...${n} whole=${t} />`}`}
    <li class="total">
      <h2>${s("当前有效","Currently valid")}</h2>
      <b class="amount" data-fact data-mark=${p}>${u===null?bt(u):g(u)}</b>
      <div>
        ${r.corrections&&m&&c`<p>${s(`${T(r.methodology,r.corrections.live)}。`,`${T(r.methodology,r.corrections.live)}.`)}</p>`}
        <p><${et} is=${p} full /></p>
      </div>
    </li>
  </ol>`}f();f();var vn=500,Ft=1e4,ss=e=>`v1/declarations/${encodeURIComponent(e)}`;async function kn(e,t){let n={data:[],next:null};try{do{let r=Math.min(t-n.data.length,vn),i=await J(L("v1/declarations",{...e,limit:r,cursor:n.next}));n.data.push(...i.data),n.next=i.next}while(n.next&&n.data.length<t)}catch(r){if(!(r instanceof ve&&r.problem.status===404))throw r}return n}async function xn(e){let{data:t,next:n}=await kn(e,Ft);if(!n)return t;let r=x(Ft);throw new ve({status:413,code:"too_many",detail:`more than ${r} declarations match`,detail_zh:`符合条件的声明超过 ${r} 条`})}var pe=(e,t=0)=>R(JSON.stringify(e),()=>xn(e),t),_t=()=>te(Date.now()).slice(0,10),ue=e=>e!=="replaced"&&e!=="withdrawn";function is({withdrawn:e,from:t,until:n},r="valid"){return e?"withdrawn":!ue(r)||r==="expired"?r:n&&_t()>n?"expired":_t()<t?"pending":"valid"}var Me=()=>({valid:s("有效","Valid"),pending:s("尚未生效","Not yet valid"),expired:s("已过期","Expired"),replaced:s("已被替代","Replaced"),withdrawn:s("已撤回","Withdrawn")});function Jt({from:e,until:t}){let n=G(A(e));return t?`${n} – ${G(A(t))}`:s(`${n}起长期有效`,`from ${n}, no expiry`)}var Lt=e=>e.replace(/\d+/,x),It=({figures:e},t)=>e.find(n=>n.name===t)?.value;var fe=({kind:e,state:t})=>e==="objection"&&ue(t);function Sn({rows:e}){let t=E(),n=new Set(e.filter(({kind:o})=>o==="answer").map(({replaces:o})=>o)),r=o=>fe(o)?s("待处理","Open"):o.kind==="objection"&&n.has(o.id)?s("已答复","Answered"):ue(o.state)?"":Me()[o.state],i=o=>{let a=j(t.get(o.owner),o.owner);return c`<li class="card" key=${o.id}>
      <a href=${h("declarations",o.id)}>${o.kind==="answer"?s(`${a}的答复`,`Answer by ${a}`):s(`${a}的异议`,`Objection by ${a}`)}</a>
      ${" "}<small>${G(o.time)}</small> ${r(o)&&c`<span class="tag ${fe(o)?"bad":""}">${r(o)}</span>`}
      <p><bdi>${o.note??o.title}</bdi></p>
      ${fe(o)&&c`<a class="button quiet noprint" href=${h("declarations","new","answer",o.id)}>${s("答复","Answer")}</a>`}
    </li>`};return c`<ol class="works">${[...e].reverse().map(i)}</ol>`}function Ut({batch:e}){let{value:t,check:n,problem:r}=pe({about:e.leaves[0]??0});if(n||r)return c`<p class="note">${s("异议信息加载失败，请刷新重试。","Objections could not be loaded. Reload the page.")}</p>`;let i=t?.filter(({kind:a})=>a==="objection"||a==="answer")??[];if(!i.length)return null;let o=i.filter(fe).length;return c`<section class="declared" data-objections=${o}>
    <h2>${s("异议与答复","Objections and answers")}</h2>
    ${o>0&&e.state==="submitted"&&c`<p class="alarm">
      ${s("本批次有待处理的异议，自动核查已暂停。核查机构仍可人工出具结论。","An objection is open, so automatic attestation skips this batch. A verifier can still sign a verdict.")}
    </p>`}
    <${Sn} rows=${i} />
  </section>`}function fs(){let{value:e}=pe({kind:"low-carbon-place",state:"valid"}),t=e?.filter(({signers:n})=>n.some(({role:r})=>r==="registrar"));return new Map(t?.reverse().map(({owner:n,id:r})=>[n,r]))}var gs=({id:e})=>e?c`<p><a class="tag low-carbon" href=${h("declarations",e)}>${s("低碳场所","Low-carbon place")}</a></p>`:null;function hs({owner:e}){let{value:t}=pe({kind:"target",owner:e,state:"current"});if(!t?.length)return null;let n=r=>{let i=r.figures.find(({name:a})=>a==="tonnes"),o=It(r,"year")??"–";return c`<${de}
      link=${h("declarations",r.id)}
      title=${c`<bdi>${r.title}</bdi>`}
      amount=${i&&`${Lt(i.value)} ${i.unit}`}
      below=${`${s("目标年份","Target year")} ${o} · ${r.state==="valid"?Jt(r):Me()[r.state]}`}
    />`};return c`<section class="declared" data-targets><h2>${s("排放目标","Emissions targets")}</h2><ol class="entries">${t.map(n)}</ol></section>`}var Et=12;function On({batch:e,way:t,people:n,is:r}){let i=C(e.header?.region??""),o=[t,i,le(e)].filter(Boolean).join(s("，",", "));if(e.state==="submitted"){let p=n?me(n):T(e.methodology,e.count);return c`<h1 data-fact data-mark=${r}>
      ${s(`${o}：`,`${o}: `)}<wbr />${s(`${p}，待核查。`,`${p}. Awaiting verification.`)}
    </h1>`}let a=D(e);if(a===null){let p=n?me(n):T(e.methodology,e.count);return c`<h1 data-fact data-mark=${r}>
      ${s(`${o}：`,`${o}: `)}<wbr />${s(`${p}，已核查并入账。`,`${p}, verified and credited.`)}
    </h1>`}if(!a&&e.corrected_by?.length)return c`<h1 data-fact data-mark=${r}>
      ${s(`${o}：`,`${o}. `)}${s("这一批已被更正，请以更正后的记录为准。","It was corrected, and the new records count in its place.")}
    </h1>`;if(!a){let p={revoked:s("已全部收回。","All of it was revoked."),rejected:s("核查未通过。","The verifier rejected it."),lapsed:s("逾期未核查。","It was not verified in time.")};return c`<h1 data-fact data-mark=${r}>
      ${s(`${o}：`,`${o}. `)}${p[e.state]} ${s("当前无有效减排量。","It has no valid credits.")}
    </h1>`}let[m,l]=Ue(a),d=n?me(n):"";return c`<h1 class="finding" data-fact data-mark=${r}>
    ${s(`${o}：`,`${o}: `)}<wbr />${s(`${d}少排了`,`${d} saved`)}<br />
    <b>${m}<span>${l}</span></b> ${s("二氧化碳","of CO₂")}
  </h1>`}function Cn({books:e,left:t,failed:n,problem:r},i,{revocations:o,state:a}){if(!e)return t||n||r?"told":"waiting";let m=BigInt(e.taken[i.id]??0),l=i.id in e.taken;if(l&&!o.length)return"wrong";let d=i.grams===null||l&&i.exact!==void 0,p=i.state==="revoked"?0n:d?null:BigInt(i.grams??0)-m;return i.state===a&&D(i)===p?"checked":"told"}var Pn={kind:"revocation",name:"",ok:!1,why:"the node hides that something of this batch was taken back"};function Mn({batch:e,proof:t}){let n=E(),r=Ct(),i=pt(t.leaves,e),{methodology_digest:o,factors_digest:a}=i.header,m=M=>t.isDone?M:null,l=xe("methodologies",m(e.methodology),o),d=xe("factors",m(e.factors),a),p=l.check??d.check,u=Rt(e,i),g={batch:e,signed:i,method:l.value?.json??null,nameOf:M=>M?j(n.get(M),M):""},y=p?{...t,leaves:[]}:rt(u,t),v=D(e),b=t.leaves.length?Cn(r,e,i):t.isDone?"told":"waiting",$=X(z(e,i,i.attest&&"0"),y),F=$==="checked"?b:$;return c`<article>
    <${st} facts=${u} proof=${t} />
    ${p&&c`<${U} check=${p} />`}
    ${t.failed&&c`<${U} check=${t.failed} />`}
    ${b==="wrong"&&c`<${U} check=${Pn} />`}
    <div class="story">
      <div>
        <${On} batch=${e} way=${P(e.methodology,g.method?.title)} people=${i.people} is=${F} />
        ${v!==null&&v>0n&&c`<${ct} grams=${v} region=${e.header?.region??""} is=${F} />`}
      </div>
      <${Bt} ...${g} proof=${y} whole=${b} />
    </div>
    ${r.hint}
    <${Ut} batch=${e} />
    <section>
      ${g.method&&c`<details class="opens">
        <summary>${s("计算方法","How it is calculated")}</summary>
        <${at} method=${g.method} factors=${d.value?.json??null} />
        <p><a href=${h("methodologies",e.methodology)}>${s("方法学全文及算例","Full methodology and examples")}</a></p>
      </details>`}
      <details class="opens">
        <summary>${s("详细数据","All figures")}</summary>
        <${it} facts=${u} proof=${t} />
      </details>
      <details class="opens">
        <summary>${s("签名信息","Signatures")}</summary>
        <${ot} proof=${t} indexes=${e.leaves.slice(0,Et)} />
      </details>
      <p class="soft">${s("编号","ID")} <code>${e.id}</code></p>
      ${e.state==="submitted"&&c`<p class="below">
        <a href=${h("verifier",e.id)}>${s("核查机构：开始核查","For verifiers: review this batch")}</a>
        <a href=${h("declarations","new","objection",e.id)}>${s("提出异议","File an objection")}</a>
      </p>`}
    </section>
  </article>`}function zt({id:e}){let{value:t,check:n,problem:r}=ce(`v1/activities/${encodeURIComponent(e)}`),i=nt(t?.leaves.slice(0,Et)??[]);return t?c`<${Mn} batch=${t} proof=${i} />`:Z({check:n,problem:r})}var Ht=e=>`${h("batches")}?class=${encodeURIComponent(e)}`;function An({unit:e}){let[,t="",n="",r=""]=e.split(":");return c`<article>
    <h1>${C(n)}${s("，",", ")}${P(t)}${s("，",", ")}${r}</h1>
    <p><a href=${h("batches")}>${s("查看全部","Show all")}</a></p>
    <${Oe} filters=${{methodology:t}} keep=${i=>i.class===e} />
  </article>`}var jn=864e5;function Vn(e,t){let n=R("cells",Vt).value?.cells??[],r=a=>[...new Set(a)].flatMap(m=>m||[]).sort(),i=r([e,Pe(),H(Pe(),-1),...n.map(a=>a.month)]).reverse(),o=r([t,...n.map(a=>a.region)]);return[{name:"month",title:s("行为发生月份","Month of activity"),options:i.map(a=>[a,_(a)])},{name:"region",title:s("行政区","District"),options:o.map(a=>[a,C(a)])}]}function Nn({query:e}){let t=[{name:"provider",title:s("报送单位","Reported by"),options:Se(E())},{name:"methodology",title:s("减排场景","Activity"),options:Se(dt())},{name:"state",title:s("状态","State"),options:xt()}],n=Object.fromEntries(t.map(({name:l})=>[l,e.get(l)])),[r=""]=/^20\d\d-(0[1-9]|1[0-2])$/.exec(e.get("month")??"")??[],i=e.get("region")??"",o=Vn(r,i),a=l=>{let[d,p]=St(l);return(!r||d.slice(0,7)<=r&&r<=p)&&(!i||lt(l.header?.region??"",i))},m=r?A(`${r}-01`)-jn:0;return c`<article>
    <h1>${s("减排批次","Batches")}</h1>
    <p class="soft">
      ${s("每个批次由一家单位报送，经另一家机构核查后生效。","One organisation submits each batch, and another verifies it before credits are issued.")}
    </p>
    <${jt} filters=${[...o,...t]} query=${e} />
    <${Oe} key=${`${e}`} filters=${n} from=${m} keep=${a} />
  </article>`}function Rn(e){let[t]=e.rest,n=e.query.get("class");return t?c`<${zt} id=${t} />`:n?c`<${An} unit=${n} />`:c`<${Nn} ...${e} />`}f();f();var Gt=e=>({voluntary:s("自愿","voluntary"),neutrality:s("碳中和","neutrality"),event:s("活动碳中和","an event"),"ets-offset":s("碳市场抵销","offset in a trading system"),compensation:s("生态补偿","compensation")})[e]??e,Ae=()=>s("个人，姓名未公开","a person whose name is not public");function Qt(e){return e.opening?{figure:"opening",name:e.opening.name}:{figure:"beneficiary",name:e.beneficiary??Ae()}}f();function ai({leaf:e,name:t,cosigners:n}){if(!e)return null;let r=e.public??JSON.parse(e.payload??"{}").body,{account:i,amount:o,beneficiary:a,purpose:m,statement:l="",class:d}=r,{first:p="",last:u=""}=e.effects.retirement??{},{id:g,time:y}=e;return{holder:i,class:d,grams:o,beneficiary:t||a,namedBy:"beneficiary",purpose:m,statement:l,time:y,first:p,last:u,id:g,signers:n}}function Wt(e){return e.length>6?[ne(e,6,6),s("吨","t")]:e.length>3?[ne(e,3,3),s("公斤","kg")]:[e,s("克","g")]}var Tn=({beneficiary:e})=>e?s(`二氧化碳减排量已为“${e}”注销，不可再次使用。`,`of saved CO₂ were retired for “${e}” and cannot be used again.`):s("二氧化碳减排量已注销，不可再次使用。受益人为个人，姓名未公开。","of saved CO₂ were retired for a person whose name is not public, and cannot be used again.");function Dn({class:e}){let[t="",n="",r="",i=""]=e.split(":");return`${[P(n),C(r),i].join(s("，",", "))} (${n}, ${t})`}var Bn=e=>`${ee(s("zh-CN","en-GB"),{dateStyle:"long",timeStyle:"short"},e)} (${Le()})`;function qt({of:e,names:t,standing:n=()=>"checked",onPaper:r,isSynthetic:i,children:o}){let a=r?["zh","en"]:[we()],m=b=>a.map($=>c`<span lang=${$}>${Ie($,b)}</span>`),l=(b,$)=>m(()=>s(b,$)),[d]=Wt(e.grams),p=b=>j(t?.get(b),b),u=r||we()==="en"?"g CO₂":"克",g=e.statement&&n("statement")==="checked",y=[[l("减排量","Retired"),"grams",`${x(e.grams)} ${u} (${ne(e.grams,6,6)} t)`],[l("注销方","Retired by"),"account",m(()=>j(t?.get(e.holder),s("个人账户，姓名不公开","a personal account")))],[l("日期","Date"),"time",m(()=>Bn(e.time))],[l("来源","Source"),"class",m(()=>Dn(e))],[l("用途","Purpose"),"purpose",m(()=>Gt(e.purpose))],...g?[[l("声明","Statement"),"statement",e.statement]]:[],[l("减排量序号","Serial numbers"),"first",`${x(e.first)} – ${x(e.last)}`],[l("编号","ID"),"id",c`<code>${e.id}</code>`]],v=n("grams")==="checked"&&n(e.namedBy)==="checked";return c`<section class="sheet ${r?"bilingual":""}">
    ${i&&c`<${At} />`}
    <h1>${l("碳减排量注销证书","Certificate of retirement")}</h1>
    <div class="finding" data-fact data-mark=${v?"checked":"told"}>
      <b>${d}${m(()=>Wt(e.grams)[1])}</b>
      <p class="big">${m(()=>Tn(e))}</p>
    </div>
    <dl class="facts">
      ${y.map(([b,$,F])=>c`<div data-fact data-mark=${n($)}><dt>${b}</dt><dd><span>${F}</span></dd></div>`)}
    </dl>
    <p class="signers">
      ${l("签名单位","Signed by")} <b>${e.signers.map(p).join(" · ")}</b>
    </p>
    ${o}
  </section>`}f();f();f();var je=1,Kt=2,Fn=3,S=e=>e.replace(/"/g,'\\"'),_n=['{"leaf":2,"class":"open","block":','{"leaf":2,"class":"sealed","block":',',"pos":',',"time":',',"type":"credit.retire","id":"',',"type":"inventory.','","digest":"','","signers":["',`"],"payload":"${S('{"type":"credit.retire","v":2,"ledger":"')}`,S('","id":"'),S('","not_after":'),S(',"salt":"'),S('","body":{"account":"'),S('","class":"'),S('","amount":"'),S('","purpose":"'),S('","beneficiary":null,"commitment":null,"statement":"'),S('","inventory":"'),`${S('","instruction":null}}')}","signatures":["`,'"],"outcome":"applied","code":null,"reason":null,"index":null,"effects":{','"retirement":{"id":"','","first":"','"},"credits":[{"unit":"','","from":"held","to":"retired","amount":"','"}],"lines":{"count":1,"root":"','"},"inventory":{"id":"','","emitted":"','","state":"neutral"}}}'];function Zt(e){let t=[];for(let n=0;n<e.length;){let r=e[n]??0,i=r===je?e[n+1]??0:r===Kt?64:0,o=r===je?n+2:n+1,a=e.subarray(o,o+i);r===je?t.push(I(a)):r===Kt?t.push(V(a)):t.push(_n[r-Fn]??Uint8Array.of(r)),n=o+i}return W(q(...t))}var he="TJC1:",Jn="TJC2:",Ln=4296,In=256,ge="0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ+-./:",O="the text is damaged";function Yt(e){let t="";for(let n=0;n<e.length;n+=2){let[r=0,i]=e.subarray(n,n+2),o=i===void 0?r:256*r+i;i!==void 0&&(t+=ge.charAt(Math.floor(o/1681))),t+=ge.charAt(Math.floor(o/41)%41)+ge.charAt(o%41)}return t}function en(e){let t=[];for(let r of e.match(/.{1,3}/g)??[]){let i=r.split("").reduce((o,a)=>41*o+ge.indexOf(a),0);r.length===3&&t.push(i>>8),t.push(i&255)}let n=Uint8Array.from(t);return w(Yt(n)===e,O),n}var Ve=class{constructor(t){this.at=0;this.byte=()=>this.take(1)[0]??0;this.hex=t=>I(this.take(t));this.text=()=>W(this.take(this.number()));this.bytes=t}take(t){return w(this.at+t<=this.bytes.length,O),this.at+=t,this.bytes.subarray(this.at-t,this.at)}amount(){let t="",n=128;for(;n>=128;)n=this.byte(),t+=(100+n%128).toString().slice(1),w(n!==128||t!=="00",O),w(n%128<100&&t.length<=18,O);return t.replace(/^0(?=.)/,"")}number(){let t=Number(this.amount());return w(Number.isSafeInteger(t),O),t}list(t){return Array.from({length:this.byte()},t)}signed(t){return{key:this.hex(4),time:t?this.number():0,signature:this.take(64)}}};function tn(e){let t={class:e.text(),amount:e.amount(),purpose:e.text()},n=e.byte();return w(n<2,O),n?{...t,beneficiary:e.text(),commitment:null}:{...t,beneficiary:null,commitment:e.hex(32)}}function Xt(e,t){let{ledger:n,id:r,not_after:i,salt:o}=e,{account:a,class:m,amount:l,purpose:d,beneficiary:p,commitment:u,statement:g}=t;return JSON.stringify({type:"credit.retire",v:1,ledger:n,id:r,not_after:i,salt:o,body:{account:a,class:m,amount:l,purpose:d,...{beneficiary:p,commitment:u,statement:g,inventory:null,instruction:null}}})}function Un(e,t){if(t){let a=e.text(),m=JSON.parse(a);return w(Xt(m,m.body)!==a,O),a}let n={ledger:e.hex(32),id:e.hex(16),not_after:e.number()},r=e.hex(16),i=e.text(),o=tn(e);return Xt({...n,salt:r},{account:i,...o,statement:e.text()})}function En(e){let t=e.byte();if(w(t<3,O),!t){let[d,p,u]=[e.hex(16),e.hex(32),e.hex(32)],g=tn(e),y=e.list(()=>e.hex(e.number()));return{id:d,grams:g,members:{id:d,digest:p,signers:y,public:{account:u,...g}}}}let n=Un(e,t===2),{id:r=null,body:i}=JSON.parse(n),o=K(Ge(Qe,n)),a=e.list(()=>[e.hex(16),V(e.take(64))]),m=a.map(([d])=>d),l=a.map(([,d])=>d);return{id:r,grams:i,members:{id:r,digest:o,signers:m,payload:n,signatures:l}}}function zn(e){let{id:t,grams:n,members:r}=En(e),[i,o,a]=[e.number(),e.number(),e.number()],m={id:t,first:e.amount(),last:e.amount()},{class:l=null,amount:d=null}=n,u={retirement:m,credits:[{unit:l,from:"held",to:"retired",amount:d}],lines:{count:1,root:e.hex(32)}},g="credit.retire",y=r.payload===void 0?"sealed":"open";return JSON.stringify({leaf:1,class:y,block:i,pos:o,time:a,type:g,...r,...{outcome:"applied",code:null,reason:null,index:null,effects:u}})}function Hn(e){let t=Zt(e.take(e.number())),{type:n,effects:r,groups:i}=JSON.parse(t);return w(n!=="credit.retire"||r.inventory!==void 0||i,O),t}function Ne(e){let t=e.replace(/[ \t\r\n]/g,"");w(t.length<=Ln&&Re(t),"it is not the code of a certificate");let n=t.startsWith(Jn);w(n||t.startsWith(he),"its version is unknown");let r=new Ve(en(t.slice(he.length))),i=n?Hn(r):zn(r),[o,a]=[r.number(),r.number()],m=r.list(()=>r.take(32)),l=r.signed(!1),d=r.list(()=>r.signed(!0)),p=d.map(({key:$})=>$);w(p.join()===[...new Set(p)].sort().join(),O);let u=r.at<r.bytes.length,g=u?r.hex(16):"",y=r.take(r.bytes.length-r.at),v=W(y),b=y.length>0&&y.length<=In&&!/[\0-\x1f\x7f]/.test(v);return w(b||!u,O),{leaf:i,index:o,size:a,path:m,log:l,cosignatures:d,name:v,salt:g}}function Gn(e,t,n){let{leaf:r,index:i,size:o,path:a,log:m,cosignatures:l}=e,d=t.filter(({from:$})=>$<=o).pop()??t[0],p=V(Ze(i,o,oe(r),a)),u=({key:$,time:F,signature:M},De)=>{let Be=d?.keys.find(Fe=>Fe.line.endsWith(` ${$}`)&&!Fe.witness==!De);w(Be,"it was signed with a key that the policy does not contain");let an=De?F.toString(16).padStart(16,"0"):"",cn=q(ke($+an)??[],M);return`— ${Be.line.slice(0,-9)} ${V(cn)}
`},g=[`${d?.origin}
${o}
${p}

`,u(m,!1),...l.map($=>u($,!0))].join(""),y=a.map($=>`${V($)}
`).join(""),v=`c2sp.org/tlog-proof@v1
index ${i}
${y}
${g}`;return JSON.stringify({receipt:1,...n?{ledger:n}:{},leaf_index:i,leaf:r,proof:v,parts:[]})}function Qn(e){let t=JSON.parse(e);return(t.public??JSON.parse(t.payload).body).commitment}var Re=e=>/^\s*TJC.:/.test(e);function nn(e,t,n,r=[]){let i=[],o=new We(i),a=o.step("policy","",()=>qe(t)),m=o.step("file","",()=>{let v=Ne(e);return{compact:v,receipt:Gn(v,a??[],Ke(t))}}),l=ae(m?.receipt??"",t,n,r);if(!m)return{...l,checks:i,name:""};let{leaf:d,name:p,salt:u}=m.compact;if(!p)return{...l,name:p};let g=Qn(d)===He("beneficiary",u,p),y=g?"":"the name is not the one that was committed to";return l.checks.push({kind:"figure",name:"/opening",ok:g,why:y}),g?{...l,name:p}:{...l,ok:!1,standing:"invalid",name:""}}function wi(e,t,n){w(!Ne(e).name,"it shows a name already");let r=en(e.trim().slice(he.length)),i=e.trim().slice(0,he.length)+Yt(q(r,ke(n)??[],ze(t)));return w(Ne(i).name===t,"the name or its salt cannot be used"),i}function Wn(e){let t=JSON.parse(e),n=t.nodes.filter(({voter:o})=>o).sort((o,a)=>o.member<a.member?-1:1),r=Math.floor((n.length-1)/3),i=Math.ceil((n.length+r+1)/2);return["# tanji policy 1 from size 0",`# ledger ${K(e)}`,...n.map(({log:o})=>`log ${o}`),...n.map(({member:o,cosign:a})=>`witness ${o} ${a}`),`group alliance ${Math.max(i,t.consensus.min_cosigners??0)} ${n.map(({member:o})=>o).join(" ")}`,"quorum alliance",""].join(`
`)}function Ti(e){try{let t=e.includes('"tanji":"genesis/1"')||e.includes('"tanji": "genesis/1"'),n=/^quorum \S+$/m.test(e)&&/^log \S+$/m.test(e);return!t&&!n?!1:(be("policy",t?Wn(e):e),be("policy ledger",t?K(e):null),t&&Je(JSON.parse(e).utc_offset_minutes),!0)}catch{return!1}}async function qn(){let e=$e("policy");if(e)return{policy:e,isPinned:!0,ledger:$e("policy ledger")??""};if(!se())return null;let t=Ye()?.policy??(await N().catch(()=>null))?.policy;return t?{policy:t,isPinned:!1,ledger:""}:null}var Kn=5e3;function Te(e){let t=new Promise(n=>setTimeout(()=>n(null),Kn));return Promise.race([e.catch(()=>null),t])}var Zn=async()=>(await Te(N()))?.policy,sn={kind:"history",name:"",ok:!1,why:"the members have signed this file, but the node of this page has another entry in its place"};async function Xn(e){let t=Number((await Te(ie("log/checkpoint")))?.split(`
`)[1]);return e<t?Te(Ot(e,t)):null}async function rn(e){if(!e.ok||!se())return e;let t=await Xn(e.index);return t===null||t===I(oe(JSON.stringify(e.leaf)))?e:{...e,ok:!1,standing:"invalid",checks:[sn,...e.checks]}}async function Di(e){let t=await qn();if(!t)return null;let n=await rn(await ye(e,t.policy));if(n.standing!=="invalid"||n.checks.includes(sn)||t.isPinned||!se())return n;let i=await Zn();return i&&i!==t.policy?rn(await ye(e,i)):n}var ye=(e,t)=>Xe(n=>(Re(e)?nn:ae)(e,t,n));var on=500,Yn=10;async function er(e){let t=new Map,n=()=>e.some(({command:r,public:i})=>!i&&!t.has(r));for(let r="";r!==null&&n();){let i=await J(L("v1/retirements",{cursor:r,limit:500}));for(let{id:o,beneficiary:a}of i.data)t.set(o,a);r=i.next}return t}async function tr(){let{size:e,history:t}=await J("v1/ledger"),n=Math.max(0,(t?.leaf??0)-1),r=[],i=e;for(let o=0;o<Yn&&i>n&&r.length<50;o+=1){i=Math.max(n,i-on);let a=`v1/events?after=${i}.0&types=credit.retire&limit=${on}`,m=await J(a),l=new Set(r.map(({id:p})=>p)),d=m.events.filter(({id:p,outcome:u})=>!l.has(p)&&u==="applied");r.push(...d.reverse())}return{events:r,open:await er(r),isAll:i===0}}function nr(){let{value:e,check:t,problem:n}=R("retirements",tr);return e?c`<article>
    <h1>${s("抵消记录","Retirements")}</h1>
    <p class="soft">
      ${s("用于抵消排放的减排量将被注销，不可再次使用。每笔抵消均有证书。","Credits that offset emissions are retired and cannot be used again. Each retirement has a certificate.")}
    </p>
    <ol class="entries">
      ${e.events.map(({command:r,time:i,public:o,effects:a})=>{let[m]=a.credits??[],l=o?.beneficiary??e.open.get(r);return c`<${de}
          link=${h("retirements",r)}
          title=${l?c`<bdi>${l}</bdi>`:Ae()}
          amount=${re(m?.amount??0)}
          below=${`${Q(i)} · ${P(m?.unit.split(":")[1]??"")}`}
        />`})}
    </ol>
    ${!e.events.length&&c`<${kt}>${e.isAll?s("暂无抵消记录。","No retirements yet."):s("近期没有抵消记录。","No recent retirements.")}<//>`}
    ${!e.isAll&&c`<p class="soft">${s("仅显示最近的记录，更早的记录可按编号搜索。","Only recent ones are listed. Search for the id of an earlier one.")}</p>`}
  </article>`:Z({check:t,problem:n})}async function rr(e){let{policy:t}=await N(),n=await ie(`v1/retirements/${encodeURIComponent(e)}/certificate`),r=await ye(n,t);return{text:n,file:JSON.parse(n),verdict:r}}var sr=e=>t=>e.some(({kind:n,name:r,ok:i})=>n==="figure"&&r===`/${t}`&&i)?"checked":"told";function ir(e,t){let{figure:n,name:r}=Qt(e),i=n==="beneficiary"&&e.beneficiary===null;return{holder:e.account,class:e.class,grams:e.grams,beneficiary:i?null:r,namedBy:n,purpose:e.purpose,statement:e.statement,time:e.time,first:e.first,last:e.last,id:e.id,signers:t}}function or({id:e}){let t=mt(),n=Mt(),{value:r,check:i,problem:o}=R(`certificate ${e}`,()=>rr(e));if(!r)return Z({check:i,problem:o});let{text:a,file:m,verdict:l}=r,d=l.checks.find(({ok:u})=>!u)??null,p=l.ok&&m.id===e?l.checks:[];return c`<article>
    ${d&&c`<${U} check=${d} />`}
    <${qt} of=${ir(m,l.cosigners)} names=${t} isSynthetic=${n} standing=${sr(p)} />
    <p class="below">
      <a class="button" href=${h("certificate",e)}>${s("打印证书（含二维码）","Print with a QR code")}</a>
      <button class="quiet" onClick=${()=>vt(`${e}.json`,"application/json",a)}>
        ${s("保存证书文件","Save the certificate")}
      </button>
    </p>
    <p><a href=${Ht(m.class)}>${s("减排量来源","Origin of these credits")}</a></p>
    <details class="opens">
      <summary>${s("验证详情","Proof")}</summary>
      <${tt} checks=${l.checks.filter(({kind:u})=>u!=="figure")} />
      <p><a href=${h("leaf",`${m.leaf_index}`)}>${s("查看账本记录","Ledger entry")}</a></p>
    </details>
  </article>`}function ar({rest:[e]}){return e?c`<${or} id=${e.toLowerCase()} />`:c`<${nr} />`}f();var cr={"account.close":["账户关闭","Account closed"],"account.erase":["行为数据删除","Activity data deleted"],"account.freeze":["账户冻结","Account frozen"],"account.object":["账户找回异议","Account recovery contested"],"account.open":["账户开通","Account opened"],"account.recover":["账户找回申请","Account recovery started"],"account.rekey":["账户设备或密钥变更","Account devices or keys changed"],"account.settle":["账户结清","Account settled"],"account.thaw":["账户解冻","Account unfrozen"],"account.vouch":["登记机构确认账户密钥","Account key confirmed by a registrar"],"activity.attest":["批次核查","Batch verdict signed"],"activity.lapse":["批次逾期未核查","Batches lapsed"],"activity.revoke":["错误记录收回","Records revoked"],"activity.submit":["批次报送","Batch submitted"],"backlog.book":["规则升级前等待入账的更正已入账","Corrections from before the new rules were booked"],"chain.observe":["公链区块登记","Public blockchain block recorded"],"checkpoint.certified":["成员联署","Checkpoint cosigned"],"clearing.close":["月度对账完成","Monthly statement closed"],"clearing.paid":["月度账单结清","Monthly statement paid"],"credit.assign":["减排量归集","Credits assigned"],"credit.cancel":["减排量取消","Credits cancelled"],"credit.retire":["减排量抵消","Credits retired"],"credit.transfer":["减排量转让","Credits transferred"],"declaration.file":["声明发布或撤回","Declaration filed or withdrawn"],"draw_key.add":["抽样密钥登记","Sampling key registered"],"event_key.add":["去重密钥新增","Deduplication key added"],"factors.publish":["排放因子发布","Emission factors published"],"history.set":["历史保留期设置","History retention set"],"inventory.file":["排放清单提交","Emissions inventory filed"],"inventory.green":["绿证或外部碳信用抵消","Green certificates or external credits applied"],"key.add":["成员密钥新增","Member key added"],"key.revoke":["成员密钥作废","Member key revoked"],"ledger.continues":["账本接续","Earlier ledger continued"],"ledger.genesis":["账本创建","Ledger created"],"member.admit":["成员加入","Member admitted"],"member.remove":["成员退出","Member removed"],"member.rename":["成员更名","Member renamed"],"member.restore":["成员资格恢复","Member restored"],"member.suspend":["成员资格暂停","Member suspended"],"membership.abandon":["节点变更取消","Node change abandoned"],"membership.change":["节点变更完成","Node change completed"],"membership.decide":["节点变更通过","Node change approved"],"methodology.publish":["方法学发布","Methodology published"],"methodology.withdraw":["方法学停用","Methodology withdrawn"],"node.move":["节点地址变更","Node address changed"],"offer.close":["权益下架","Offer closed"],"offer.publish":["权益上架","Offer published"],"offer.restock":["权益补货","Offer restocked"],"offer.revise":["权益修改","Offer revised"],"points.expire":["积分过期","Points expired"],"points.mature":["积分到账","Points became available"],"programme.publish":["积分规则发布","Points programme published"],"proposal.expire":["提案过期","Proposal expired"],"proposal.open":["提案发起","Proposal opened"],"proposal.vote":["成员投票","Vote cast"],"proposal.withdraw":["提案撤回","Proposal withdrawn"],"redemption.confirm":["积分兑换","Points redeemed"],"redemption.expire":["兑换已过期","Reservations expired"],"redemption.refund":["积分退回","Points refunded"],"redemption.release":["兑换已取消","Reservation cancelled"],"redemption.reserve":["兑换下单","Reward reserved"],"redemption.unpaid":["离线兑换扣款失败","Offline sale unpaid"],"role.end":["角色终止","Role ended"],"role.grant":["角色授予","Role granted"],"role.limit":["托管额度设置","Custody limits set"],"rules.activate":["规则升级通过","Rules upgrade approved"],"scheme.publish":["碳普惠机制发布","Scheme published"],"scheme.review":["核查签署人数设置","Required verdict signatures set"],"shop.enrol":["商户入驻","Shop enrolled"],"threshold.set":["表决门槛调整","Voting threshold changed"],"voucher.ask":["兑换券申请","Voucher requested"],"voucher.send":["兑换券发放","Voucher delivered"],"voucher.use":["兑换券核销","Voucher used"]};function lr(e){let t=cr[e];return t?s(...t):s("未知类型的记录","Unknown entry type")}var no=(e,t)=>t==="refused"?s("被拒绝的指令","Rejected command"):lr(e);function ro(e,t){let{batch:n,replaced:r,retirement:i,offer:o,document:a,proposal:m}=t,l=[];if(n&&l.push([s("批次详情","Batch details"),h("batches",n.id)]),r&&l.push([s("被更正的批次","The batch that it corrects"),h("batches",r.batch)]),i&&l.push([s("证书","The certificate"),h("retirements",i.id)]),o&&l.push([s("权益详情","The offer"),h("offers",o.id)]),m&&l.push([s("提案","The proposal"),h("proposals",m.id)]),a){let d=e==="factors.publish"?"factors":"methodologies";l.push([a.ref,h(d,a.ref)])}return l}export{jt as a,yr as b,Pe as c,H as d,$r as e,ln as f,mn as g,dn as h,br as i,wr as j,Ce as k,vr as l,Vt as m,Pr as n,Nt as o,ss as p,kn as q,xn as r,pe as s,_t as t,ue as u,is as v,Me as w,Jt as x,Lt as y,It as z,Ut as A,fs as B,gs as C,hs as D,Ht as E,Rn as F,lr as G,no as H,ro as I,ai as J,qt as K,Re as L,nn as M,wi as N,Ti as O,qn as P,Di as Q,sr as R,ir as S,ar as T};
