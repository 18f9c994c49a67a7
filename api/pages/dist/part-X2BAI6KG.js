import{$ as L,$a as W,$b as rt,A,Aa as Le,Ab as N,B as Q,Ba as R,C as Te,E as B,Fa as G,Ga as He,J,Lb as ee,M as m,Mb as Ke,Nb as Qe,Ob as ue,Qb as Ze,Rb as j,S as Ne,Sb as F,T as I,Tb as Xe,U as V,Ua as Ue,Ub as te,V as me,Va as E,Vb as Ye,Wa as Ge,Wb as et,X as T,Xa as Ee,Xb as ne,Ya as We,Yb as tt,Zb as nt,_a as De,_b as st,ac as ot,b as ie,ba as H,bb as de,c as ae,ca as je,e as xe,ea as Me,ec as it,f as Se,fa as Ve,fb as ze,fc as at,g as Ae,ga as w,ha as Re,hc as ct,ia as Fe,ja as _e,jc as pe,l as z,la as Z,lc as mt,ma as Be,mc as lt,o as q,oa as X,p as K,q as Ce,qa as Je,rb as qe,s as y,t as Oe,ta as Ie,u as ce,ub as C,va as U,w as r,wa as le,x as Pe,xa as Y,yb as O,z as _}from"./part-PZBQBQUI.js";import{d as f}from"./part-RW36OBEU.js";f();f();function dt({filters:e,query:t}){let n=e.flatMap(({name:o,options:i})=>i.filter(([a])=>t.get(o)===a)),s=n.map(([,o])=>o).join(r("，",", "));return m`<details class="opens choose" open=${n.length>0}>
    <summary>${s?r(`只看：${s}`,`Only: ${s}`):r("筛选","Show only some")}</summary>
    <div class="filters">
      ${e.map(({name:o,title:i,options:a})=>m`<label>
          ${i}
          <select
            onChange=${c=>{location.hash=Oe(o,c.currentTarget.value)}}
          >
            <option value="">${r("全部","All")}</option>
            ${a.map(([c,l])=>m`<option value=${c} selected=${t.get(o)===c}>${l}</option>`)}
          </select>
        </label>`)}
    </div>
  </details>`}f();f();f();var ut=()=>({counted:r("全部计入","counted"),cut:r("部分计入（达到上限）","counted in part, up to a cap"),capped:r("未计入（超过上限）","not counted, above a cap"),zero:r("没有减排","saved nothing"),ineligible:r("不符合条件","not eligible"),conflict:r("别处已经计入","counted elsewhere before")});function Ft(e,{header:t}){let n=e.header;return[{name:r("报送单位","Reported by"),shown:e.provider,told:e.provider,proven:t.provider},{name:r("算法","Methodology"),shown:m`<code>${e.methodology}</code>`,told:e.methodology,proven:t.methodology},{name:r("地区","Region"),shown:C(n?.region??""),told:n?.region,proven:t.region},{name:r("日期","Days"),shown:te(e),told:[n?.period_start,n?.period_end],proven:t.period_start&&[t.period_start,t.period_end]},{name:r("记录","Records"),shown:A(e.count),told:e.count,proven:t.count}]}function _t(e,{submit:t}){let n=t?.leaf.effects,s=Object.entries(ut()).filter(([o])=>e.counts[o]);return[{name:r("每条记录的结果","What became of the records"),shown:s.map(([o,i])=>m`<div>${A(e.counts[o])} ${i}</div>`),told:e.counts,proven:n?.counts}]}function Bt({verdict:e}){if(!e.verdict)return[];let t={limited:r("有限保证","limited assurance"),reasonable:r("合理保证","reasonable assurance")};return[{name:r("核查的保证程度","Assurance"),shown:e.level&&t[e.level],...W},{name:r("核查方式","Method"),shown:Xe(e),...W},...e.statement?[{name:r("核查说明","What was done and found"),shown:m`<pre>${e.statement}</pre>`,...W}]:[],{name:r("核查报告的指纹","Digest of the report"),shown:m`<code>${e.report}</code>`,...W}]}function Jt(e,t){let n=t.issued,{first:s,last:o}=e.serials??{},i=(c,l="")=>c===null?r("不公开","not public"):A(c)+l,a=r(" 克"," g");return[{name:r("发放","Issued"),shown:i(e.grams,a),...F(e,t)},{name:r("其中留作更正","Of it kept for corrections"),shown:i(e.reserved,a),told:e.reserved,proven:n.reserved},{name:r("积分","Points"),shown:i(e.points),told:e.points,proven:n.points},{name:r("每克的序号","Numbers of the grams"),shown:e.serials?`${A(s??0)} – ${A(o??0)}`:"–",told:[s,o],proven:n.first&&[n.first,n.last]},{name:r("同类的减排量","All of this kind"),shown:m`<a href=${y("supply",e.class)}>${e.class}</a>`}]}var pt=(e,t)=>[...Ft(e,t),..._t(e,t),...Bt(t),...e.grams==="0"?[]:Jt(e,t)];f();var It=864e5,M=({title:e,time:t,amount:n="",is:s,children:o})=>m`<li class=${t===null?"coming":""}>
    <h2>${e} <small>${t&&J(t)}</small></h2>
    <b class="amount" data-fact data-mark=${s}>${n}</b>
    <div>${o}</div>
  </li>`;function Lt({batch:e,nameOf:t}){let[n,s]=[t(e.provider),N(e.methodology,e.count)],o=e.header?.corrects,i=e.corrects?r("它们更正这一批中的记录","They correct records of this batch"):r("它代替了这一批","They replace these");return m`<p>
    ${r(`${n}报来 ${s}。`,`${n} reported ${s}.`)}
    ${o&&m` <a href=${y("batches",o)}>${i}</a>`}
  </p>`}function Ht(){let{value:e}=Y("v1/members?limit=500");return new Map(e?.data.flatMap(({member:t,keys:n})=>n.map(({keyid:s})=>[s,t])))}function Ut({batch:e,signed:t,nameOf:n,whole:s}){let{revocations:o}=t,i=Ht(),a=e.exact!==void 0,c=BigInt(e.grams??0),l=a?r("减排量的变化不单独公布，和其他批次合并公布。","The change in grams is published only together with other batches."):r("收回多少克，以后和其他更正一起公布。","How many grams will be published together with other corrections.");return o.map((d,u)=>{let g=c;c=u===o.length-1&&!a?j(e)??0n:g-(d.grams??0n);let p=g-c,$=n(i.get(d.signers[0]??"")??e.provider),h=p?`−${B(p)}`:d.grams===null?"–":r("没变","same"),b=p===d.grams?"checked":s;return m`<${M} title=${r("更正","Corrected")} time=${d.time} amount=${h} is=${b}>
      <p>
        ${rt(e,d,$)}
        ${d.replacedBy&&m` <a href=${y("batches",d.replacedBy)}>${r("查看更正","Show the correction")}</a>`}
      </p>
      ${!p&&d.grams===null&&m`<p>${l}</p>`}
    <//>`})}var ft=({submitted_at:e},t)=>t&&e?e+t.handling.attest_within_days*It:null;function Gt({batch:e,method:t}){let n=ft(e,t),s=n?J(n):"";return m`<${M} title=${r("核查","Checked")} time=${null} amount="–" is="told">
      <p>${s&&r(`还没有核查，最迟 ${s}。`,`Not yet, by ${s} at the latest.`)}</p>
    <//>
    <${M} title=${r("发放","Issued")} time=${null} amount="–" is="told">
      <p>${r("核查通过以后，才算数。","Only what was checked counts.")}</p>
    <//>`}function gt({proof:e,whole:t,...n}){let{batch:s,signed:o,nameOf:i,method:a}=n,c=s.grams!=="0",l=E({told:s.count,proven:o.header.count},e),d=E(F(s,o,c?void 0:"0"),e),u=l==="checked"&&d==="checked"?t:e.isDone?"told":"waiting";return m`<ol class="tally">
    <${M} title=${r("报送","Reported")} time=${s.submitted_at} is=${l}><${Lt} ...${n} /><//>
    <${M} title=${r("计算","Calculated")} time=${s.submitted_at} is=${l}>
      <p>${Ye(s)}</p>
    <//>
    ${s.state==="submitted"?m`<${Gt} ...${n} />`:m`<${M}
          title=${r("核查","Checked")}
          time=${o.attest?.leaf.time??s.issued_at??ft(s,a)}
          is=${o.attest?"checked":"told"}
        >
          <p>${et(s,o,i(s.verifier))}</p>
        <//>`}
    ${c&&m`<${M} title=${r("发放","Issued")} time=${s.issued_at} amount=${s.grams===null?"–":B(s.grams)} is=${d}>
        <p>${tt(o)}</p>
        ${s.grams===null&&m`<p>${nt(o)}</p>`}
      <//>
      ${o.revocations.length>0&&m`<${Ut} ...${n} whole=${t} />`}`}
    <li class="total">
      <h2>${r("当前有效","What counts now")}</h2>
      <b class="amount" data-fact data-mark=${u}>${st(j(s))}</b>
      <div>
        ${s.corrections&&c&&m`<p>${r(`${N(s.methodology,s.corrections.live)}。`,`${N(s.methodology,s.corrections.live)}.`)}</p>`}
        <p><${Le} is=${u} full /></p>
      </div>
    </li>
  </ol>`}var ht=12;function Et({batch:e,way:t,people:n,is:s}){let o=C(e.header?.region??""),i=[t,o,te(e)].filter(Boolean).join(r("，",", "));if(e.state==="submitted"){let u=n?ne(n):N(e.methodology,e.count);return m`<h1 data-fact data-mark=${s}>
      ${r(`${i}：`,`${i}: `)}<wbr />${r(`${u}，还没有核查。`,`${u}. Not checked yet.`)}
    </h1>`}let a=j(e);if(a===null){let u=n?ne(n):N(e.methodology,e.count);return m`<h1 data-fact data-mark=${s}>
      ${r(`${i}：`,`${i}: `)}<wbr />${r(`${u}，已核查并入账。`,`${u}, verified and credited.`)}
    </h1>`}if(!a&&e.corrected_by?.length)return m`<h1 data-fact data-mark=${s}>
      ${r(`${i}：`,`${i}. `)}${r("这一批已被更正，请以更正后的记录为准。","It was corrected, and the new records count in its place.")}
    </h1>`;if(!a){let u={revoked:r("后来全部收回。","All of it was taken back."),rejected:r("核查没有通过。","The verifier did not accept it."),lapsed:r("到期没有人核查。","Nobody checked it in time.")};return m`<h1 data-fact data-mark=${s}>
      ${r(`${i}：`,`${i}. `)}${u[e.state]} ${r("现在一克也不算。","Nothing of it counts.")}
    </h1>`}let[c,l]=Te(a),d=n?ne(n):"";return m`<h1 class="finding" data-fact data-mark=${s}>
    ${r(`${i}：`,`${i}: `)}<wbr />${r(`${d}少排了`,`${d} saved`)}<br />
    <b>${c}<span>${l}</span></b> ${r("二氧化碳","of CO₂")}
  </h1>`}function Wt({books:e,left:t,failed:n,problem:s},o,{revocations:i,state:a}){if(!e)return t||n||s?"told":"waiting";let c=BigInt(e.taken[o.id]??0),l=o.id in e.taken;if(l&&!i.length)return"wrong";let d=o.grams===null||l&&o.exact!==void 0,u=o.state==="revoked"?0n:d?null:BigInt(o.grams??0)-c;return o.state===a&&j(o)===u?"checked":"told"}var Dt={kind:"revocation",name:"",ok:!1,why:"the node hides that something of this batch was taken back"};function zt({batch:e,proof:t}){let n=ee(),s=lt(),o=Ze(t.leaves,e),{methodology_digest:i,factors_digest:a}=o.header,c=P=>t.isDone?P:null,l=de("methodologies",c(e.methodology),i),d=de("factors",c(e.factors),a),u=l.check??d.check,g=pt(e,o),p={batch:e,signed:o,method:l.value?.json??null,nameOf:P=>P?_(n.get(P),P):""},$=u?{...t,leaves:[]}:Ge(g,t),h=j(e),b=t.leaves.length?Wt(s,e,o):t.isDone?"told":"waiting",v=E(F(e,o,o.attest&&"0"),$),D=v==="checked"?b:v;return m`<article>
    <${Ee} facts=${g} proof=${t} />
    ${u&&m`<${R} check=${u} />`}
    ${t.failed&&m`<${R} check=${t.failed} />`}
    ${b==="wrong"&&m`<${R} check=${Dt} />`}
    <div class="story">
      <div>
        <${Et} batch=${e} way=${O(e.methodology,p.method?.title)} people=${o.people} is=${D} />
        ${h!==null&&h>0n&&m`<${qe} grams=${h} region=${e.header?.region??""} is=${D} />`}
      </div>
      <${gt} ...${p} proof=${$} whole=${b} />
    </div>
    ${s.hint}
    <section>
      ${p.method&&m`<details class="opens">
        <summary>${r("这是怎么算的","How it is calculated")}</summary>
        <${ze} method=${p.method} factors=${d.value?.json??null} />
        <p><a href=${y("methodologies",e.methodology)}>${r("算法的全文和例子","The whole method, with examples")}</a></p>
      </details>`}
      <details class="opens">
        <summary>${r("全部数字","All figures")}</summary>
        <${We} facts=${g} proof=${t} />
      </details>
      <details class="opens">
        <summary>${r("谁签了名","Who signed")}</summary>
        <${De} proof=${t} indexes=${e.leaves.slice(0,ht)} />
      </details>
      <p class="soft">${r("编号","Number")} <code>${e.id}</code></p>
      ${e.state==="submitted"&&m`<p><a href=${y("verifier",e.id)}>${r("核查机构：开始核查","For verifiers: check it")}</a></p>`}
    </section>
  </article>`}function yt({id:e}){let{value:t,check:n,problem:s}=Y(`v1/activities/${encodeURIComponent(e)}`),o=Ue(t?.leaves.slice(0,ht)??[]);return t?m`<${zt} batch=${t} proof=${o} />`:G({check:n,problem:s})}var $t=e=>`${y("batches")}?class=${encodeURIComponent(e)}`;function qt({unit:e}){let[,t="",n="",s=""]=e.split(":");return m`<article>
    <h1>${C(n)}${r("，",", ")}${O(t)}${r("，",", ")}${s}</h1>
    <p><a href=${y("batches")}>${r("看全部","Show all")}</a></p>
    <${pe} filters=${{methodology:t}} keep=${o=>o.class===e} />
  </article>`}function Kt({query:e}){let t=[{name:"provider",title:r("谁报来的","Reported by"),options:ue(ee())},{name:"methodology",title:r("怎么省的","How it was saved"),options:ue(Qe())},{name:"state",title:r("状态","State"),options:ct()}],n=Object.fromEntries(t.map(({name:s})=>[s,e.get(s)]));return m`<article>
    <h1>${r("每一批的来历","Where it comes from")}</h1>
    <p class="soft">
      ${r("一家单位报来，另一家核查过，才算数。","One organisation reports it. It counts once another one has checked it.")}
    </p>
    <${dt} filters=${t} query=${e} />
    <${pe} filters=${n} />
  </article>`}function Qt(e){let[t]=e.rest,n=e.query.get("class");return t?m`<${yt} id=${t} />`:n?m`<${qt} unit=${n} />`:m`<${Kt} ...${e} />`}f();f();var wt=e=>({voluntary:r("自愿","voluntary"),neutrality:r("碳中和","neutrality"),event:r("活动碳中和","an event"),"ets-offset":r("碳市场抵销","offset in a trading system"),compensation:r("生态补偿","compensation")})[e]??e,fe=()=>r("个人，姓名未公开","a person whose name is not public");function bt(e){return e.opening?{figure:"opening",name:e.opening.name}:{figure:"beneficiary",name:e.beneficiary??fe()}}f();function Ls({leaf:e,name:t,cosigners:n}){if(!e)return null;let s=e.public??JSON.parse(e.payload??"{}").body,{account:o,amount:i,beneficiary:a,purpose:c,statement:l="",class:d}=s,{first:u="",last:g=""}=e.effects.retirement??{},{id:p,time:$}=e;return{holder:o,class:d,grams:i,beneficiary:t||a,namedBy:"beneficiary",purpose:c,statement:l,time:$,first:u,last:g,id:p,signers:n}}function vt(e){return e.length>6?[Q(e,6,6),r("吨","t")]:e.length>3?[Q(e,3,3),r("公斤","kg")]:[e,r("克","g")]}var Zt=({beneficiary:e})=>e?r(`二氧化碳减排量已为“${e}”注销，谁也不能再用。`,`of saved CO₂ were retired for “${e}”. Nobody can use them again.`):r("二氧化碳减排量已经注销，谁也不能再用。受益人是个人，姓名未公开。","of saved CO₂ were retired for a person whose name is not public. Nobody can use them again.");function Xt({class:e}){let[t="",n="",s="",o=""]=e.split(":");return`${[O(n),C(s),o].join(r("，",", "))} (${n}, ${t})`}var Yt=e=>`${Ae(r("zh-CN","en-GB"),{dateStyle:"long",timeStyle:"short"},e)} (${Se()})`;function kt({of:e,names:t,standing:n=()=>"checked",onPaper:s,children:o}){let i=s?["zh","en"]:[ce()],a=h=>i.map(b=>m`<span lang=${b}>${Pe(b,h)}</span>`),c=(h,b)=>a(()=>r(h,b)),[l]=vt(e.grams),d=h=>_(t?.get(h),h),u=s||ce()==="en"?"g CO₂":"克",g=e.statement&&n("statement")==="checked",p=[[c("减排量","Retired"),"grams",`${A(e.grams)} ${u} (${Q(e.grams,6,6)} t)`],[c("谁注销的","Retired by"),"account",a(()=>_(t?.get(e.holder),r("个人账户，姓名不公开","the account of a person")))],[c("日期","Date"),"time",a(()=>Yt(e.time))],[c("来自","From"),"class",a(()=>Xt(e))],[c("用途","Purpose"),"purpose",a(()=>wt(e.purpose))],...g?[[c("声明","Statement"),"statement",e.statement]]:[],[c("每克的序号","Serial numbers"),"first",`${A(e.first)} – ${A(e.last)}`],[c("编号","Number"),"id",m`<code>${e.id}</code>`]],$=n("grams")==="checked"&&n(e.namedBy)==="checked";return m`<section class="sheet ${s?"bilingual":""}">
    <h1>${c("碳减排量注销证书","Certificate of retirement")}</h1>
    <div class="finding" data-fact data-mark=${$?"checked":"told"}>
      <b>${l}${a(()=>vt(e.grams)[1])}</b>
      <p class="big">${a(()=>Zt(e))}</p>
    </div>
    <dl class="facts">
      ${p.map(([h,b,v])=>m`<div data-fact data-mark=${n(b)}><dt>${h}</dt><dd><span>${v}</span></dd></div>`)}
    </dl>
    <p class="signers">
      ${c("签名单位","Signed by")} <b>${e.signers.map(d).join(" · ")}</b>
    </p>
    ${o}
  </section>`}f();f();f();var ge=1,xt=2,en=3,x=e=>e.replace(/"/g,'\\"'),tn=['{"leaf":2,"class":"open","block":','{"leaf":2,"class":"sealed","block":',',"pos":',',"time":',',"type":"credit.retire","id":"',',"type":"inventory.','","digest":"','","signers":["',`"],"payload":"${x('{"type":"credit.retire","v":2,"ledger":"')}`,x('","id":"'),x('","not_after":'),x(',"salt":"'),x('","body":{"account":"'),x('","class":"'),x('","amount":"'),x('","purpose":"'),x('","beneficiary":null,"commitment":null,"statement":"'),x('","inventory":"'),`${x('","instruction":null}}')}","signatures":["`,'"],"outcome":"applied","code":null,"reason":null,"index":null,"effects":{','"retirement":{"id":"','","first":"','"},"credits":[{"unit":"','","from":"held","to":"retired","amount":"','"}],"lines":{"count":1,"root":"','"},"inventory":{"id":"','","emitted":"','","state":"neutral"}}}'];function St(e){let t=[];for(let n=0;n<e.length;){let s=e[n]??0,o=s===ge?e[n+1]??0:s===xt?64:0,i=s===ge?n+2:n+1,a=e.subarray(i,i+o);s===ge?t.push(V(a)):s===xt?t.push(T(a)):t.push(tn[s-en]??Uint8Array.of(s)),n=i+o}return I(L(...t))}var re="TJC1:",nn="TJC2:",sn=4296,rn=256,se="0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ+-./:",S="the text is damaged";function Ct(e){let t="";for(let n=0;n<e.length;n+=2){let[s=0,o]=e.subarray(n,n+2),i=o===void 0?s:256*s+o;o!==void 0&&(t+=se.charAt(Math.floor(i/1681))),t+=se.charAt(Math.floor(i/41)%41)+se.charAt(i%41)}return t}function Ot(e){let t=[];for(let s of e.match(/.{1,3}/g)??[]){let o=s.split("").reduce((i,a)=>41*i+se.indexOf(a),0);s.length===3&&t.push(o>>8),t.push(o&255)}let n=Uint8Array.from(t);return w(Ct(n)===e,S),n}var he=class{constructor(t){this.at=0;this.byte=()=>this.take(1)[0]??0;this.hex=t=>V(this.take(t));this.text=()=>I(this.take(this.number()));this.bytes=t}take(t){return w(this.at+t<=this.bytes.length,S),this.at+=t,this.bytes.subarray(this.at-t,this.at)}amount(){let t="",n=128;for(;n>=128;)n=this.byte(),t+=(100+n%128).toString().slice(1),w(n!==128||t!=="00",S),w(n%128<100&&t.length<=18,S);return t.replace(/^0(?=.)/,"")}number(){let t=Number(this.amount());return w(Number.isSafeInteger(t),S),t}list(t){return Array.from({length:this.byte()},t)}signed(t){return{key:this.hex(4),time:t?this.number():0,signature:this.take(64)}}};function Pt(e){let t={class:e.text(),amount:e.amount(),purpose:e.text()},n=e.byte();return w(n<2,S),n?{...t,beneficiary:e.text(),commitment:null}:{...t,beneficiary:null,commitment:e.hex(32)}}function At(e,t){let{ledger:n,id:s,not_after:o,salt:i}=e,{account:a,class:c,amount:l,purpose:d,beneficiary:u,commitment:g,statement:p}=t;return JSON.stringify({type:"credit.retire",v:1,ledger:n,id:s,not_after:o,salt:i,body:{account:a,class:c,amount:l,purpose:d,...{beneficiary:u,commitment:g,statement:p,inventory:null,instruction:null}}})}function on(e,t){if(t){let a=e.text(),c=JSON.parse(a);return w(At(c,c.body)!==a,S),a}let n={ledger:e.hex(32),id:e.hex(16),not_after:e.number()},s=e.hex(16),o=e.text(),i=Pt(e);return At({...n,salt:s},{account:o,...i,statement:e.text()})}function an(e){let t=e.byte();if(w(t<3,S),!t){let[d,u,g]=[e.hex(16),e.hex(32),e.hex(32)],p=Pt(e),$=e.list(()=>e.hex(e.number()));return{id:d,grams:p,members:{id:d,digest:u,signers:$,public:{account:g,...p}}}}let n=on(e,t===2),{id:s=null,body:o}=JSON.parse(n),i=H(Me(Ve,n)),a=e.list(()=>[e.hex(16),T(e.take(64))]),c=a.map(([d])=>d),l=a.map(([,d])=>d);return{id:s,grams:o,members:{id:s,digest:i,signers:c,payload:n,signatures:l}}}function cn(e){let{id:t,grams:n,members:s}=an(e),[o,i,a]=[e.number(),e.number(),e.number()],c={id:t,first:e.amount(),last:e.amount()},{class:l=null,amount:d=null}=n,g={retirement:c,credits:[{unit:l,from:"held",to:"retired",amount:d}],lines:{count:1,root:e.hex(32)}},p="credit.retire",$=s.payload===void 0?"sealed":"open";return JSON.stringify({leaf:1,class:$,block:o,pos:i,time:a,type:p,...s,...{outcome:"applied",code:null,reason:null,index:null,effects:g}})}function mn(e){let t=St(e.take(e.number())),{type:n,effects:s,groups:o}=JSON.parse(t);return w(n!=="credit.retire"||s.inventory!==void 0||o,S),t}function ye(e){let t=e.replace(/[ \t\r\n]/g,"");w(t.length<=sn&&$e(t),"it is not the code of a certificate");let n=t.startsWith(nn);w(n||t.startsWith(re),"its version is unknown");let s=new he(Ot(t.slice(re.length))),o=n?mn(s):cn(s),[i,a]=[s.number(),s.number()],c=s.list(()=>s.take(32)),l=s.signed(!1),d=s.list(()=>s.signed(!0)),u=d.map(({key:v})=>v);w(u.join()===[...new Set(u)].sort().join(),S);let g=s.at<s.bytes.length,p=g?s.hex(16):"",$=s.take(s.bytes.length-s.at),h=I($),b=$.length>0&&$.length<=rn&&!/[\0-\x1f\x7f]/.test(h);return w(b||!g,S),{leaf:o,index:i,size:a,path:c,log:l,cosignatures:d,name:h,salt:p}}function ln(e,t,n){let{leaf:s,index:o,size:i,path:a,log:c,cosignatures:l}=e,d=t.filter(({from:v})=>v<=i).pop()??t[0],u=T(Be(o,i,Z(s),a)),g=({key:v,time:D,signature:P},be)=>{let ve=d?.keys.find(ke=>ke.line.endsWith(` ${v}`)&&!ke.witness==!be);w(ve,"it was signed with a key that the policy does not contain");let Vt=be?D.toString(16).padStart(16,"0"):"",Rt=L(me(v+Vt)??[],P);return`— ${ve.line.slice(0,-9)} ${T(Rt)}
`},p=[`${d?.origin}
${i}
${u}

`,g(c,!1),...l.map(v=>g(v,!0))].join(""),$=a.map(v=>`${T(v)}
`).join(""),h=`c2sp.org/tlog-proof@v1
index ${o}
${$}
${p}`;return JSON.stringify({receipt:1,...n?{ledger:n}:{},leaf_index:o,leaf:s,proof:h,parts:[]})}function dn(e){let t=JSON.parse(e);return(t.public??JSON.parse(t.payload).body).commitment}var $e=e=>/^\s*TJC.:/.test(e);function Tt(e,t,n,s=[]){let o=[],i=new Re(o),a=i.step("policy","",()=>Fe(t)),c=i.step("file","",()=>{let h=ye(e);return{compact:h,receipt:ln(h,a??[],_e(t))}}),l=X(c?.receipt??"",t,n,s);if(!c)return{...l,checks:o,name:""};let{leaf:d,name:u,salt:g}=c.compact;if(!u)return{...l,name:u};let p=dn(d)===je("beneficiary",g,u),$=p?"":"the name is not the one that was committed to";return l.checks.push({kind:"figure",name:"/opening",ok:p,why:$}),p?{...l,name:u}:{...l,ok:!1,standing:"invalid",name:""}}function Ys(e,t,n){w(!ye(e).name,"it shows a name already");let s=Ot(e.trim().slice(re.length)),o=e.trim().slice(0,re.length)+Ct(L(s,me(n)??[],Ne(t)));return w(ye(o).name===t,"the name or its salt cannot be used"),o}function un(e){let t=JSON.parse(e),n=t.nodes.filter(({voter:i})=>i).sort((i,a)=>i.member<a.member?-1:1),s=Math.floor((n.length-1)/3),o=Math.ceil((n.length+s+1)/2);return["# tanji policy 1 from size 0",`# ledger ${H(e)}`,...n.map(({log:i})=>`log ${i}`),...n.map(({member:i,cosign:a})=>`witness ${i} ${a}`),`group alliance ${Math.max(o,t.consensus.min_cosigners??0)} ${n.map(({member:i})=>i).join(" ")}`,"quorum alliance",""].join(`
`)}function pr(e){try{let t=e.includes('"tanji":"genesis/1"')||e.includes('"tanji": "genesis/1"'),n=/^quorum \S+$/m.test(e)&&/^log \S+$/m.test(e);return!t&&!n?!1:(ae("policy",t?un(e):e),ae("policy ledger",t?H(e):null),t&&xe(JSON.parse(e).utc_offset_minutes),!0)}catch{return!1}}async function pn(){let e=ie("policy");if(e)return{policy:e,isPinned:!0,ledger:ie("policy ledger")??""};if(!z())return null;let t=Ie()?.policy??(await U().catch(()=>null))?.policy;return t?{policy:t,isPinned:!1,ledger:""}:null}var fn=5e3;function we(e){let t=new Promise(n=>setTimeout(()=>n(null),fn));return Promise.race([e.catch(()=>null),t])}var gn=async()=>(await we(U()))?.policy,jt={kind:"history",name:"",ok:!1,why:"the members have signed this file, but the node of this page has another entry in its place"};async function hn(e){let t=Number((await we(q("log/checkpoint")))?.split(`
`)[1]);return e<t?we(mt(e,t)):null}async function Nt(e){if(!e.ok||!z())return e;let t=await hn(e.index);return t===null||t===V(Z(JSON.stringify(e.leaf)))?e:{...e,ok:!1,standing:"invalid",checks:[jt,...e.checks]}}async function fr(e){let t=await pn();if(!t)return null;let n=await Nt(await oe(e,t.policy));if(n.standing!=="invalid"||n.checks.includes(jt)||t.isPinned||!z())return n;let o=await gn();return o&&o!==t.policy?Nt(await oe(e,o)):n}var oe=(e,t)=>Je(n=>($e(e)?Tt:X)(e,t,n));var Mt=500,yn=10;async function $n(e){let t=new Map,n=()=>e.some(({command:s,public:o})=>!o&&!t.has(s));for(let s="";s!==null&&n();){let o=await K(Ce("v1/retirements",{cursor:s,limit:500}));for(let{id:i,beneficiary:a}of o.data)t.set(i,a);s=o.next}return t}async function wn(){let{size:e}=await K("v1/ledger"),t=[],n=e;for(let s=0;s<yn&&n>0&&t.length<50;s+=1){n=Math.max(0,n-Mt);let o=`v1/events?after=${n}.0&types=credit.retire&limit=${Mt}`,i=await K(o),a=new Set(t.map(({id:l})=>l)),c=i.events.filter(({id:l,outcome:d})=>!a.has(l)&&d==="applied");t.push(...c.reverse())}return{events:t,open:await $n(t),isAll:n===0}}function bn(){let{value:e,check:t,problem:n}=le("retirements",wn);return e?m`<article>
    <h1>${r("谁抵消了自己的排放","Who offset emissions")}</h1>
    <p class="soft">
      ${r("抵消用掉的减排量就注销了，谁也不能再用。每一次都有证书。","Grams that offset something are retired: nobody can use them again. Each time there is a certificate.")}
    </p>
    <ol class="entries">
      ${e.events.map(({command:s,time:o,public:i,effects:a})=>{let[c]=a.credits??[],l=i?.beneficiary??e.open.get(s);return m`<${it}
          link=${y("retirements",s)}
          title=${l?m`<bdi>${l}</bdi>`:fe()}
          amount=${B(c?.amount??0)}
          below=${`${J(o)} · ${O(c?.unit.split(":")[1]??"")}`}
        />`})}
    </ol>
    ${!e.events.length&&m`<${at}>${r("还没有人抵消过。","Nobody has done it yet.")}<//>`}
    ${!e.isAll&&m`<p class="soft">${r("这里只有最近的。更早的可以用编号搜索。","These are the latest ones. Search for the id of an earlier one.")}</p>`}
  </article>`:G({check:t,problem:n})}async function vn(e){let{policy:t}=await U(),n=await q(`v1/retirements/${encodeURIComponent(e)}/certificate`),s=await oe(n,t);return{text:n,file:JSON.parse(n),verdict:s}}var kn=e=>t=>e.some(({kind:n,name:s,ok:o})=>n==="figure"&&s===`/${t}`&&o)?"checked":"told";function xn(e,t){let{figure:n,name:s}=bt(e),o=n==="beneficiary"&&e.beneficiary===null;return{holder:e.account,class:e.class,grams:e.grams,beneficiary:o?null:s,namedBy:n,purpose:e.purpose,statement:e.statement,time:e.time,first:e.first,last:e.last,id:e.id,signers:t}}function Sn({id:e}){let t=Ke(),{value:n,check:s,problem:o}=le(`certificate ${e}`,()=>vn(e));if(!n)return G({check:s,problem:o});let{text:i,file:a,verdict:c}=n,l=c.checks.find(({ok:u})=>!u)??null,d=c.ok&&a.id===e?c.checks:[];return m`<article>
    ${l&&m`<${R} check=${l} />`}
    <${kt} of=${xn(a,c.cosigners)} names=${t} standing=${kn(d)} />
    <p class="below">
      <a class="button" href=${y("certificate",e)}>${r("打印，带二维码","Print it with a QR code")}</a>
      <button class="quiet" onClick=${()=>ot(`${e}.json`,"application/json",i)}>
        ${r("保存证书文件","Save the certificate")}
      </button>
    </p>
    <p><a href=${$t(a.class)}>${r("这些减排量是从哪里来的","Where these grams come from")}</a></p>
    <details class="opens">
      <summary>${r("怎么证明是真的","What proves it")}</summary>
      <${He} checks=${c.checks.filter(({kind:u})=>u!=="figure")} />
      <p><a href=${y("leaf",`${a.leaf_index}`)}>${r("账本里的这一条","Its entry in the ledger")}</a></p>
    </details>
  </article>`}function An({rest:[e]}){return e?m`<${Sn} id=${e.toLowerCase()} />`:m`<${bn} />`}f();var Cn={"account.close":["一个账户关闭了","An account was closed"],"account.erase":["有人删除了自己的行为数据","Somebody had erased what they did"],"account.freeze":["一个账户冻结了","An account was frozen"],"account.object":["有人反对更换账户的密钥","Somebody objected to new keys of an account"],"account.open":["开了一个账户","An account was opened"],"account.recover":["一个账户在找回","An account gets new keys"],"account.rekey":["一个账户换了手机或密钥","An account changed its phones or keys"],"account.settle":["一个账户结清了","An account was settled"],"account.thaw":["一个账户解冻了","An account was thawed"],"account.vouch":["登记方核实了一个账户的密钥","A registrar vouched for a key of an account"],"activity.attest":["核查了一批","A verifier decided on a batch"],"activity.lapse":["有的批次到期没有核查","Batches were not checked in time"],"activity.revoke":["收回了算错的","What was wrong was taken back"],"activity.submit":["报来了一批","A batch was reported"],"backlog.book":["规则升级前等待入账的更正已入账","Corrections from before the new rules were booked"],"chain.observe":["记下了公共区块链的一个区块","A block of a public chain was noted"],"checkpoint.certified":["各单位签了名","The members signed"],"clearing.close":["两家单位对完了一个月的账","Two members closed a month"],"clearing.paid":["一个月的账付清了","A month was paid"],"credit.assign":["把减排量交给了别人","Grams were given"],"credit.cancel":["取消了减排量","Grams were cancelled"],"credit.retire":["用减排量抵消了排放","Grams were retired"],"credit.transfer":["转让了减排量","Grams were transferred"],"draw_key.add":["核查方加了抽样用的密钥","A verifier got a key for drawing samples"],"event_key.add":["加了一把防止重复计算的密钥","A key against double counting was added"],"factors.publish":["公布了排放因子","Emission factors were published"],"inventory.file":["提交了排放清单","An inventory of emissions was filed"],"inventory.green":["用绿证或外部碳信用抵消了排放","Green certificates or outside credits covered emissions"],"key.add":["一家单位加了密钥","A member got a key"],"key.revoke":["一家单位的密钥作废了","A key of a member was revoked"],"ledger.continues":["这本账接着上一本","This ledger goes on with an earlier one"],"ledger.genesis":["账本开张","The ledger was founded"],"member.admit":["来了一家新单位","A member was admitted"],"member.remove":["一家单位退出了","A member was removed"],"member.rename":["一家单位更名了","A member was renamed"],"member.restore":["一家单位恢复参加","A member was restored"],"member.suspend":["一家单位暂停参加","A member was suspended"],"membership.abandon":["放弃更换节点","A change of nodes was given up"],"membership.change":["换了记账的节点","The nodes changed"],"membership.decide":["决定更换节点","A change of nodes was decided"],"methodology.publish":["公布了一种算法","A methodology was published"],"methodology.withdraw":["停用了一种算法","A methodology was withdrawn"],"node.move":["一个节点换了地址","A node has a new address"],"offer.close":["一样权益下架了","An offer was closed"],"offer.publish":["积分能换新的东西了","An offer was published"],"offer.restock":["一样权益补了货","An offer was restocked"],"offer.revise":["一样权益改了","An offer was revised"],"points.expire":["有积分到期了","Points expired"],"points.mature":["有积分可以用了","Points became available"],"programme.publish":["公布了积分规则","The rules of points were published"],"proposal.expire":["一个提案过期了","A proposal expired"],"proposal.open":["有了一个提案","A proposal was opened"],"proposal.vote":["有单位投了票","A member voted"],"proposal.withdraw":["一个提案撤回了","A proposal was withdrawn"],"redemption.confirm":["用积分换了东西","Points were spent"],"redemption.expire":["有预留没人来取","Reservations expired"],"redemption.refund":["退了积分","Points were refunded"],"redemption.release":["取消了一次兑换","A reservation was cancelled"],"redemption.reserve":["预留了一样东西","Something was reserved for points"],"redemption.unpaid":["一次离线兑换没有付成","A sale without a network was not paid"],"role.end":["一家单位不再做某件事","A role ended"],"role.grant":["一家单位可以做一件新的事","A member got a role"],"role.limit":["限制了托管成员每天能代办多少","What a custodian does alone was limited"],"rules.activate":["决定用新的规则","New rules were decided"],"scheme.publish":["公布了一套碳普惠规则","A scheme was published"],"scheme.review":["定了核查结论要几个人签署","It was decided how many people sign a verdict"],"shop.enrol":["来了一家商户","A shop was enrolled"],"threshold.set":["改了表决需要的票数","The votes that a decision needs have changed"],"voucher.ask":["有人要一张兑换券","Somebody asked for a voucher"],"voucher.send":["送出了一张兑换券","A voucher was sent"],"voucher.use":["用了一张兑换券","A voucher was used"]};function On(e){let t=Cn[e];return t?r(...t):r("新的一类记录","An entry of a new kind")}var Rr=(e,t)=>t==="refused"?r("一条没有执行的指令","A command that was refused"):On(e);function Fr(e,t){let{batch:n,replaced:s,retirement:o,offer:i,document:a,proposal:c}=t,l=[];if(n&&l.push([r("这一批的来历","The story of this batch"),y("batches",n.id)]),s&&l.push([r("被更正的批次","The batch that it corrects"),y("batches",s.batch)]),o&&l.push([r("证书","The certificate"),y("retirements",o.id)]),i&&l.push([r("这样权益","The offer"),y("offers",i.id)]),c&&l.push([r("提案","The proposal"),y("proposals",c.id)]),a){let d=e==="factors.publish"?"factors":"methodologies";l.push([a.ref,y(d,a.ref)])}return l}export{dt as a,ut as b,$t as c,Qt as d,On as e,Rr as f,Fr as g,Ls as h,kt as i,$e as j,Tt as k,Ys as l,pr as m,pn as n,fr as o,kn as p,xn as q,An as r};
