import{$ as I,$a as W,A as k,Aa as Ie,Ab as F,B as K,Ba as R,C as Pe,E as M,Fa as H,Ga as Le,J,Lb as Y,M as m,Mb as qe,Nb as Ke,Ob as le,Qb as Qe,Rb as j,S as Ne,Sb as Ze,T as B,Tb as ee,U as V,Ua as Ue,Ub as Xe,V as ae,Va as E,Vb as Ye,Wa as He,Wb as de,X as N,Xa as Ee,Xb as et,Ya as We,Yb as tt,Zb as nt,_a as De,b as oe,ba as L,bb as me,bc as st,c as re,ca as je,cc as ot,e as ke,ea as Te,ec as rt,f as Se,fa as Me,fb as ze,g as xe,ga as w,gc as pe,ha as Ve,ia as Re,ic as it,ja as Fe,jc as at,l as z,la as Q,ma as _e,o as G,oa as Z,p as q,q as Ae,qa as Je,rb as Ge,s as $,t as Ce,ta as Be,u as ie,ub as C,va as U,w as o,wa as ce,x as Oe,xa as X,yb as O,z as _}from"./part-O45P4GTV.js";import{d as u}from"./part-RW36OBEU.js";u();u();function ct({filters:e,query:t}){let n=e.flatMap(({name:r,options:i})=>i.filter(([c])=>t.get(r)===c)),s=n.map(([,r])=>r).join(o("，",", "));return m`<details class="opens choose" open=${n.length>0}>
    <summary>${s?o(`只看：${s}`,`Only: ${s}`):o("筛选","Show only some")}</summary>
    <div class="filters">
      ${e.map(({name:r,title:i,options:c})=>m`<label>
          ${i}
          <select
            onChange=${a=>{location.hash=Ce(r,a.currentTarget.value)}}
          >
            <option value="">${o("全部","All")}</option>
            ${c.map(([a,l])=>m`<option value=${a} selected=${t.get(r)===a}>${l}</option>`)}
          </select>
        </label>`)}
    </div>
  </details>`}u();u();u();var mt=()=>({counted:o("全部计入","counted"),cut:o("部分计入（达到上限）","counted in part, up to a cap"),capped:o("未计入（超过上限）","not counted, above a cap"),zero:o("没有减排","saved nothing"),ineligible:o("不符合条件","not eligible"),conflict:o("别处已经计入","counted elsewhere before")});function Mt(e,{header:t}){let n=e.header;return[{name:o("报送单位","Reported by"),shown:e.provider,told:e.provider,proven:t.provider},{name:o("算法","Methodology"),shown:m`<code>${e.methodology}</code>`,told:e.methodology,proven:t.methodology},{name:o("地区","Region"),shown:C(n?.region??""),told:n?.region,proven:t.region},{name:o("日期","Days"),shown:ee(e),told:[n?.period_start,n?.period_end],proven:t.period_start&&[t.period_start,t.period_end]},{name:o("记录","Records"),shown:k(e.count),told:e.count,proven:t.count}]}function Vt(e,{submit:t}){let n=t?.leaf.effects,s=Object.entries(mt()).filter(([r])=>e.counts[r]);return[{name:o("每条记录的结果","What became of the records"),shown:s.map(([r,i])=>m`<div>${k(e.counts[r])} ${i}</div>`),told:e.counts,proven:n?.counts}]}function Rt({verdict:e}){if(!e.verdict)return[];let t={limited:o("有限保证","limited assurance"),reasonable:o("合理保证","reasonable assurance")};return[{name:o("核查的保证程度","Assurance"),shown:e.level&&t[e.level],...W},{name:o("核查方式","Method"),shown:Ze(e),...W},...e.statement?[{name:o("核查说明","What was done and found"),shown:m`<pre>${e.statement}</pre>`,...W}]:[],{name:o("核查报告的指纹","Digest of the report"),shown:m`<code>${e.report}</code>`,...W}]}function Ft(e,{issued:t}){let{first:n,last:s}=e.serials??{};return[{name:o("发放","Issued"),shown:`${k(e.grams)} ${o("克","g")}`,told:e.grams,proven:t.grams},{name:o("其中留作更正","Of it kept for corrections"),shown:`${k(e.reserved)} ${o("克","g")}`,told:e.reserved,proven:t.reserved},{name:o("积分","Points"),shown:k(e.points),told:e.points,proven:t.points},{name:o("每克的序号","Numbers of the grams"),shown:e.serials?`${k(n??0)} – ${k(s??0)}`:"–",told:[n,s],proven:t.first&&[t.first,t.last]},{name:o("同类的减排量","All of this kind"),shown:m`<a href=${$("supply",e.class)}>${e.class}</a>`}]}var lt=(e,t)=>[...Mt(e,t),...Vt(e,t),...Rt(t),...e.grams==="0"?[]:Ft(e,t)];u();var _t=864e5,T=({title:e,time:t,amount:n="",is:s,children:r})=>m`<li class=${t===null?"coming":""}>
    <h2>${e} <small>${t&&J(t)}</small></h2>
    <b class="amount" data-fact data-mark=${s}>${n}</b>
    <div>${r}</div>
  </li>`;function Jt({batch:e,nameOf:t}){let[n,s]=[t(e.provider),F(e.methodology,e.count)],r=e.header?.corrects;return m`<p>
    ${o(`${n}报来 ${s}。`,`${n} reported ${s}.`)}
    ${r&&m` <a href=${$("batches",r)}>${o("它代替了这一批","They replace these")}</a>`}
  </p>`}function Bt(){let{value:e}=X("v1/members?limit=500");return new Map(e?.data.flatMap(({member:t,keys:n})=>n.map(({keyid:s})=>[s,t])))}function It({batch:e,signed:t,nameOf:n,whole:s}){let{revocations:r}=t,i=Bt(),c=BigInt(e.grams);return r.map((a,l)=>{let p=c;c=l===r.length-1?j(e):p-(a.grams??0n);let d=p-c,g=n(i.get(a.signers[0]??"")??e.provider),f=d?`−${M(d)}`:a.grams===null?"–":o("没变","same"),h=d===a.grams?"checked":s;return m`<${T} title=${o("更正","Corrected")} time=${a.time} amount=${f} is=${h}>
      <p>${tt(e,a,g)}</p>
      ${!d&&a.grams===null&&m`<p>${o("收回多少克，以后和其他更正一起公布。","How many grams will be published together with other corrections.")}</p>`}
    <//>`})}var dt=({submitted_at:e},t)=>t&&e?e+t.handling.attest_within_days*_t:null;function Lt({batch:e,method:t}){let n=dt(e,t),s=n?J(n):"";return m`<${T} title=${o("核查","Checked")} time=${null} amount="–" is="told">
      <p>${s&&o(`还没有核查，最迟 ${s}。`,`Not yet, by ${s} at the latest.`)}</p>
    <//>
    <${T} title=${o("发放","Issued")} time=${null} amount="–" is="told">
      <p>${o("核查通过以后，才算数。","Only what was checked counts.")}</p>
    <//>`}function pt({proof:e,whole:t,...n}){let{batch:s,signed:r,nameOf:i,method:c}=n,a=s.grams!=="0",l=E({told:s.count,proven:r.header.count},e),p=E({told:s.grams,proven:r.issued.grams??(a?void 0:"0")},e),d=l==="checked"&&p==="checked"?t:e.isDone?"told":"waiting";return m`<ol class="tally">
    <${T} title=${o("报送","Reported")} time=${s.submitted_at} is=${l}><${Jt} ...${n} /><//>
    <${T} title=${o("计算","Calculated")} time=${s.submitted_at} is=${l}>
      <p>${Xe(s)}</p>
    <//>
    ${s.state==="submitted"?m`<${Lt} ...${n} />`:m`<${T}
          title=${o("核查","Checked")}
          time=${r.attest?.leaf.time??s.issued_at??dt(s,c)}
          is=${r.attest?"checked":"told"}
        >
          <p>${Ye(s,r,i(s.verifier))}</p>
        <//>`}
    ${a&&m`<${T} title=${o("发放","Issued")} time=${s.issued_at} amount=${M(s.grams)} is=${p}>
        <p>${et(r)}</p>
      <//>
      ${r.revocations.length>0&&m`<${It} ...${n} whole=${t} />`}`}
    <li class="total">
      <h2>${o("现在算数","What counts now")}</h2>
      <b class="amount" data-fact data-mark=${d}>${M(j(s))}</b>
      <div>
        ${s.corrections&&a&&m`<p>${o(`${F(s.methodology,s.corrections.live)}。`,`${F(s.methodology,s.corrections.live)}.`)}</p>`}
        <p><${Ie} is=${d} full /></p>
      </div>
    </li>
  </ol>`}var ut=12;function Ut({batch:e,way:t,people:n,is:s}){let r=C(e.header?.region??""),i=[t,r,ee(e)].filter(Boolean).join(o("，",", "));if(e.state==="submitted"){let d=n?de(n):F(e.methodology,e.count);return m`<h1 data-fact data-mark=${s}>
      ${o(`${i}：`,`${i}: `)}<wbr />${o(`${d}，还没有核查。`,`${d}. Not checked yet.`)}
    </h1>`}let c=j(e);if(!c){let d={revoked:o("后来全部收回。","All of it was taken back."),rejected:o("核查没有通过。","The verifier did not accept it."),lapsed:o("到期没有人核查。","Nobody checked it in time.")};return m`<h1 data-fact data-mark=${s}>
      ${o(`${i}：`,`${i}. `)}${d[e.state]} ${o("现在一克也不算。","Nothing of it counts.")}
    </h1>`}let[a,l]=Pe(c),p=n?de(n):"";return m`<h1 class="finding" data-fact data-mark=${s}>
    ${o(`${i}：`,`${i}: `)}<wbr />${o(`${p}少排了`,`${p} saved`)}<br />
    <b>${a}<span>${l}</span></b> ${o("二氧化碳","of CO₂")}
  </h1>`}function Ht({books:e,left:t,failed:n,problem:s},r,{revocations:i,state:c}){if(!e)return t||n||s?"told":"waiting";let a=BigInt(e.taken[r.id]??0);if(a&&!i.length)return"wrong";let l=r.state==="revoked"?0n:BigInt(r.grams)-a;return r.state===c&&j(r)===l?"checked":"told"}var Et={kind:"revocation",name:"",ok:!1,why:"the node hides that something of this batch was taken back"};function Wt({batch:e,proof:t}){let n=Y(),s=at(),r=Qe(t.leaves,e.id),{methodology_digest:i,factors_digest:c}=r.header,a=P=>t.isDone?P:null,l=me("methodologies",a(e.methodology),i),p=me("factors",a(e.factors),c),d=l.check??p.check,g=lt(e,r),f={batch:e,signed:r,method:l.value?.json??null,nameOf:P=>P?_(n.get(P),P):""},h=d?{...t,leaves:[]}:He(g,t),y=j(e),v=t.leaves.length?Ht(s,e,r):t.isDone?"told":"waiting",b=E({told:e.grams,proven:r.issued.grams??(r.attest?"0":void 0)},h),D=b==="checked"?v:b;return m`<article>
    <${Ee} facts=${g} proof=${t} />
    ${d&&m`<${R} check=${d} />`}
    ${t.failed&&m`<${R} check=${t.failed} />`}
    ${v==="wrong"&&m`<${R} check=${Et} />`}
    <div class="story">
      <div>
        <${Ut} batch=${e} way=${O(e.methodology,f.method?.title)} people=${r.people} is=${D} />
        ${y>0n&&m`<${Ge} grams=${y} region=${e.header?.region??""} is=${D} />`}
      </div>
      <${pt} ...${f} proof=${h} whole=${v} />
    </div>
    ${s.hint}
    <section>
      ${f.method&&m`<details class="opens">
        <summary>${o("这是怎么算的","How it is calculated")}</summary>
        <${ze} method=${f.method} factors=${p.value?.json??null} />
        <p><a href=${$("methodologies",e.methodology)}>${o("算法的全文和例子","The whole method, with examples")}</a></p>
      </details>`}
      <details class="opens">
        <summary>${o("全部数字","All figures")}</summary>
        <${We} facts=${g} proof=${t} />
      </details>
      <details class="opens">
        <summary>${o("谁签了名","Who signed")}</summary>
        <${De} proof=${t} indexes=${e.leaves.slice(0,ut)} />
      </details>
      <p class="soft">${o("编号","Number")} <code>${e.id}</code></p>
      ${e.state==="submitted"&&m`<p><a href=${$("verifier",e.id)}>${o("核查机构：开始核查","For verifiers: check it")}</a></p>`}
    </section>
  </article>`}function ft({id:e}){let{value:t,check:n,problem:s}=X(`v1/activities/${encodeURIComponent(e)}`),r=Ue(t?.leaves.slice(0,ut)??[]);return t?m`<${Wt} batch=${t} proof=${r} />`:H({check:n,problem:s})}var gt=e=>`${$("batches")}?class=${encodeURIComponent(e)}`;function Dt({unit:e}){let[,t="",n="",s=""]=e.split(":");return m`<article>
    <h1>${C(n)}${o("，",", ")}${O(t)}${o("，",", ")}${s}</h1>
    <p><a href=${$("batches")}>${o("看全部","Show all")}</a></p>
    <${pe} filters=${{methodology:t}} keep=${r=>r.class===e} />
  </article>`}function zt({query:e}){let t=[{name:"provider",title:o("谁报来的","Reported by"),options:le(Y())},{name:"methodology",title:o("怎么省的","How it was saved"),options:le(Ke())},{name:"state",title:o("状态","State"),options:rt()}],n=Object.fromEntries(t.map(({name:s})=>[s,e.get(s)]));return m`<article>
    <h1>${o("每一批的来历","Where it comes from")}</h1>
    <p class="soft">
      ${o("一家单位报来，另一家核查过，才算数。","One organisation reports it. It counts once another one has checked it.")}
    </p>
    <${ct} filters=${t} query=${e} />
    <${pe} filters=${n} />
  </article>`}function Gt(e){let[t]=e.rest,n=e.query.get("class");return t?m`<${ft} id=${t} />`:n?m`<${Dt} unit=${n} />`:m`<${zt} ...${e} />`}u();u();var ht=e=>({voluntary:o("自愿","voluntary"),neutrality:o("碳中和","neutrality"),event:o("活动碳中和","an event"),"ets-offset":o("碳市场抵销","offset in a trading system"),compensation:o("生态补偿","compensation")})[e]??e,ue=()=>o("个人，姓名未公开","a person whose name is not public");function yt(e){return e.opening?{figure:"opening",name:e.opening.name}:{figure:"beneficiary",name:e.beneficiary??ue()}}u();function _s({leaf:e,name:t,cosigners:n}){if(!e)return null;let s=e.public??JSON.parse(e.payload??"{}").body,{account:r,amount:i,beneficiary:c,purpose:a,statement:l="",class:p}=s,{first:d="",last:g=""}=e.effects.retirement??{},{id:f,time:h}=e;return{holder:r,class:p,grams:i,beneficiary:t||c,namedBy:"beneficiary",purpose:a,statement:l,time:h,first:d,last:g,id:f,signers:n}}function $t(e){return e.length>6?[K(e,6,6),o("吨","t")]:e.length>3?[K(e,3,3),o("公斤","kg")]:[e,o("克","g")]}var qt=({beneficiary:e})=>e?o(`二氧化碳减排量已为“${e}”注销，谁也不能再用。`,`of saved CO₂ were retired for “${e}”. Nobody can use them again.`):o("二氧化碳减排量已经注销，谁也不能再用。受益人是个人，姓名未公开。","of saved CO₂ were retired for a person whose name is not public. Nobody can use them again.");function Kt({class:e}){let[t="",n="",s="",r=""]=e.split(":");return`${[O(n),C(s),r].join(o("，",", "))} (${n}, ${t})`}var Qt=e=>`${xe(o("zh-CN","en-GB"),{dateStyle:"long",timeStyle:"short"},e)} (${Se()})`;function wt({of:e,names:t,standing:n=()=>"checked",onPaper:s,children:r}){let i=s?["zh","en"]:[ie()],c=y=>i.map(v=>m`<span lang=${v}>${Oe(v,y)}</span>`),a=(y,v)=>c(()=>o(y,v)),[l]=$t(e.grams),p=y=>_(t?.get(y),y),d=s||ie()==="en"?"g CO₂":"克",g=e.statement&&n("statement")==="checked",f=[[a("减排量","Retired"),"grams",`${k(e.grams)} ${d} (${K(e.grams,6,6)} t)`],[a("谁注销的","Retired by"),"account",c(()=>_(t?.get(e.holder),o("个人账户，姓名不公开","the account of a person")))],[a("日期","Date"),"time",c(()=>Qt(e.time))],[a("来自","From"),"class",c(()=>Kt(e))],[a("用途","Purpose"),"purpose",c(()=>ht(e.purpose))],...g?[[a("声明","Statement"),"statement",e.statement]]:[],[a("每克的序号","Serial numbers"),"first",`${k(e.first)} – ${k(e.last)}`],[a("编号","Number"),"id",m`<code>${e.id}</code>`]],h=n("grams")==="checked"&&n(e.namedBy)==="checked";return m`<section class="sheet ${s?"bilingual":""}">
    <h1>${a("碳减排量注销证书","Certificate of retirement")}</h1>
    <div class="finding" data-fact data-mark=${h?"checked":"told"}>
      <b>${l}${c(()=>$t(e.grams)[1])}</b>
      <p class="big">${c(()=>qt(e))}</p>
    </div>
    <dl class="facts">
      ${f.map(([y,v,b])=>m`<div data-fact data-mark=${n(v)}><dt>${y}</dt><dd><span>${b}</span></dd></div>`)}
    </dl>
    <p class="signers">
      ${a("签名单位","Signed by")} <b>${e.signers.map(p).join(" · ")}</b>
    </p>
    ${r}
  </section>`}u();u();u();var fe=1,bt=2,Zt=3,x=e=>e.replace(/"/g,'\\"'),Xt=['{"leaf":2,"class":"open","block":','{"leaf":2,"class":"sealed","block":',',"pos":',',"time":',',"type":"credit.retire","id":"',',"type":"inventory.','","digest":"','","signers":["',`"],"payload":"${x('{"type":"credit.retire","v":2,"ledger":"')}`,x('","id":"'),x('","not_after":'),x(',"salt":"'),x('","body":{"account":"'),x('","class":"'),x('","amount":"'),x('","purpose":"'),x('","beneficiary":null,"commitment":null,"statement":"'),x('","inventory":"'),`${x('","instruction":null}}')}","signatures":["`,'"],"outcome":"applied","code":null,"reason":null,"index":null,"effects":{','"retirement":{"id":"','","first":"','"},"credits":[{"unit":"','","from":"held","to":"retired","amount":"','"}],"lines":{"count":1,"root":"','"},"inventory":{"id":"','","emitted":"','","state":"neutral"}}}'];function vt(e){let t=[];for(let n=0;n<e.length;){let s=e[n]??0,r=s===fe?e[n+1]??0:s===bt?64:0,i=s===fe?n+2:n+1,c=e.subarray(i,i+r);s===fe?t.push(V(c)):s===bt?t.push(N(c)):t.push(Xt[s-Zt]??Uint8Array.of(s)),n=i+r}return B(I(...t))}var ne="TJC1:",Yt="TJC2:",en=4296,tn=256,te="0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ+-./:",A="the text is damaged";function St(e){let t="";for(let n=0;n<e.length;n+=2){let[s=0,r]=e.subarray(n,n+2),i=r===void 0?s:256*s+r;r!==void 0&&(t+=te.charAt(Math.floor(i/1681))),t+=te.charAt(Math.floor(i/41)%41)+te.charAt(i%41)}return t}function xt(e){let t=[];for(let s of e.match(/.{1,3}/g)??[]){let r=s.split("").reduce((i,c)=>41*i+te.indexOf(c),0);s.length===3&&t.push(r>>8),t.push(r&255)}let n=Uint8Array.from(t);return w(St(n)===e,A),n}var ge=class{constructor(t){this.at=0;this.byte=()=>this.take(1)[0]??0;this.hex=t=>V(this.take(t));this.text=()=>B(this.take(this.number()));this.bytes=t}take(t){return w(this.at+t<=this.bytes.length,A),this.at+=t,this.bytes.subarray(this.at-t,this.at)}amount(){let t="",n=128;for(;n>=128;)n=this.byte(),t+=(100+n%128).toString().slice(1),w(n!==128||t!=="00",A),w(n%128<100&&t.length<=18,A);return t.replace(/^0(?=.)/,"")}number(){let t=Number(this.amount());return w(Number.isSafeInteger(t),A),t}list(t){return Array.from({length:this.byte()},t)}signed(t){return{key:this.hex(4),time:t?this.number():0,signature:this.take(64)}}};function At(e){let t={class:e.text(),amount:e.amount(),purpose:e.text()},n=e.byte();return w(n<2,A),n?{...t,beneficiary:e.text(),commitment:null}:{...t,beneficiary:null,commitment:e.hex(32)}}function kt(e,t){let{ledger:n,id:s,not_after:r,salt:i}=e,{account:c,class:a,amount:l,purpose:p,beneficiary:d,commitment:g,statement:f}=t;return JSON.stringify({type:"credit.retire",v:1,ledger:n,id:s,not_after:r,salt:i,body:{account:c,class:a,amount:l,purpose:p,...{beneficiary:d,commitment:g,statement:f,inventory:null,instruction:null}}})}function nn(e,t){if(t){let c=e.text(),a=JSON.parse(c);return w(kt(a,a.body)!==c,A),c}let n={ledger:e.hex(32),id:e.hex(16),not_after:e.number()},s=e.hex(16),r=e.text(),i=At(e);return kt({...n,salt:s},{account:r,...i,statement:e.text()})}function sn(e){let t=e.byte();if(w(t<3,A),!t){let[p,d,g]=[e.hex(16),e.hex(32),e.hex(32)],f=At(e),h=e.list(()=>e.hex(e.number()));return{id:p,grams:f,members:{id:p,digest:d,signers:h,public:{account:g,...f}}}}let n=nn(e,t===2),{id:s=null,body:r}=JSON.parse(n),i=L(Te(Me,n)),c=e.list(()=>[e.hex(16),N(e.take(64))]),a=c.map(([p])=>p),l=c.map(([,p])=>p);return{id:s,grams:r,members:{id:s,digest:i,signers:a,payload:n,signatures:l}}}function on(e){let{id:t,grams:n,members:s}=sn(e),[r,i,c]=[e.number(),e.number(),e.number()],a={id:t,first:e.amount(),last:e.amount()},{class:l=null,amount:p=null}=n,g={retirement:a,credits:[{unit:l,from:"held",to:"retired",amount:p}],lines:{count:1,root:e.hex(32)}},f="credit.retire",h=s.payload===void 0?"sealed":"open";return JSON.stringify({leaf:1,class:h,block:r,pos:i,time:c,type:f,...s,...{outcome:"applied",code:null,reason:null,index:null,effects:g}})}function rn(e){let t=vt(e.take(e.number())),{type:n,effects:s,groups:r}=JSON.parse(t);return w(n!=="credit.retire"||s.inventory!==void 0||r,A),t}function he(e){let t=e.replace(/[ \t\r\n]/g,"");w(t.length<=en&&ye(t),"it is not the code of a certificate");let n=t.startsWith(Yt);w(n||t.startsWith(ne),"its version is unknown");let s=new ge(xt(t.slice(ne.length))),r=n?rn(s):on(s),[i,c]=[s.number(),s.number()],a=s.list(()=>s.take(32)),l=s.signed(!1),p=s.list(()=>s.signed(!0)),d=p.map(({key:b})=>b);w(d.join()===[...new Set(d)].sort().join(),A);let g=s.at<s.bytes.length,f=g?s.hex(16):"",h=s.take(s.bytes.length-s.at),y=B(h),v=h.length>0&&h.length<=tn&&!/[\0-\x1f\x7f]/.test(y);return w(v||!g,A),{leaf:r,index:i,size:c,path:a,log:l,cosignatures:p,name:y,salt:f}}function an(e,t,n){let{leaf:s,index:r,size:i,path:c,log:a,cosignatures:l}=e,p=t.filter(({from:b})=>b<=i).pop()??t[0],d=N(_e(r,i,Q(s),c)),g=({key:b,time:D,signature:P},we)=>{let be=p?.keys.find(ve=>ve.line.endsWith(` ${b}`)&&!ve.witness==!we);w(be,"it was signed with a key that the policy does not contain");let jt=we?D.toString(16).padStart(16,"0"):"",Tt=I(ae(b+jt)??[],P);return`— ${be.line.slice(0,-9)} ${N(Tt)}
`},f=[`${p?.origin}
${i}
${d}

`,g(a,!1),...l.map(b=>g(b,!0))].join(""),h=c.map(b=>`${N(b)}
`).join(""),y=`c2sp.org/tlog-proof@v1
index ${r}
${h}
${f}`;return JSON.stringify({receipt:1,...n?{ledger:n}:{},leaf_index:r,leaf:s,proof:y,parts:[]})}function cn(e){let t=JSON.parse(e);return(t.public??JSON.parse(t.payload).body).commitment}var ye=e=>/^\s*TJC.:/.test(e);function Ct(e,t,n,s=[]){let r=[],i=new Ve(r),c=i.step("policy","",()=>Re(t)),a=i.step("file","",()=>{let y=he(e);return{compact:y,receipt:an(y,c??[],Fe(t))}}),l=Z(a?.receipt??"",t,n,s);if(!a)return{...l,checks:r,name:""};let{leaf:p,name:d,salt:g}=a.compact;if(!d)return{...l,name:d};let f=cn(p)===je("beneficiary",g,d),h=f?"":"the name is not the one that was committed to";return l.checks.push({kind:"figure",name:"/opening",ok:f,why:h}),f?{...l,name:d}:{...l,ok:!1,standing:"invalid",name:""}}function Ks(e,t,n){w(!he(e).name,"it shows a name already");let s=xt(e.trim().slice(ne.length)),r=e.trim().slice(0,ne.length)+St(I(s,ae(n)??[],Ne(t)));return w(he(r).name===t,"the name or its salt cannot be used"),r}function mn(e){let t=JSON.parse(e),n=t.nodes.filter(({voter:i})=>i).sort((i,c)=>i.member<c.member?-1:1),s=Math.floor((n.length-1)/3),r=Math.ceil((n.length+s+1)/2);return["# tanji policy 1 from size 0",`# ledger ${L(e)}`,...n.map(({log:i})=>`log ${i}`),...n.map(({member:i,cosign:c})=>`witness ${i} ${c}`),`group alliance ${Math.max(r,t.consensus.min_cosigners??0)} ${n.map(({member:i})=>i).join(" ")}`,"quorum alliance",""].join(`
`)}function mo(e){try{let t=e.includes('"tanji":"genesis/1"')||e.includes('"tanji": "genesis/1"'),n=/^quorum \S+$/m.test(e)&&/^log \S+$/m.test(e);return!t&&!n?!1:(re("policy",t?mn(e):e),re("policy ledger",t?L(e):null),t&&ke(JSON.parse(e).utc_offset_minutes),!0)}catch{return!1}}async function ln(){let e=oe("policy");if(e)return{policy:e,isPinned:!0,ledger:oe("policy ledger")??""};if(!z())return null;let t=Be()?.policy??(await U().catch(()=>null))?.policy;return t?{policy:t,isPinned:!1,ledger:""}:null}var dn=5e3;function $e(e){let t=new Promise(n=>setTimeout(()=>n(null),dn));return Promise.race([e.catch(()=>null),t])}var pn=async()=>(await $e(U()))?.policy,Pt={kind:"history",name:"",ok:!1,why:"the members have signed this file, but the node of this page has another entry in its place"};async function un(e){let t=Number((await $e(G("log/checkpoint")))?.split(`
`)[1]);return e<t?$e(it(e,t)):null}async function Ot(e){if(!e.ok||!z())return e;let t=await un(e.index);return t===null||t===V(Q(JSON.stringify(e.leaf)))?e:{...e,ok:!1,standing:"invalid",checks:[Pt,...e.checks]}}async function lo(e){let t=await ln();if(!t)return null;let n=await Ot(await se(e,t.policy));if(n.standing!=="invalid"||n.checks.includes(Pt)||t.isPinned||!z())return n;let r=await pn();return r&&r!==t.policy?Ot(await se(e,r)):n}var se=(e,t)=>Je(n=>(ye(e)?Ct:Z)(e,t,n));var Nt=500,fn=10;async function gn(e){let t=new Map,n=()=>e.some(({command:s,public:r})=>!r&&!t.has(s));for(let s="";s!==null&&n();){let r=await q(Ae("v1/retirements",{cursor:s,limit:500}));for(let{id:i,beneficiary:c}of r.data)t.set(i,c);s=r.next}return t}async function hn(){let{size:e}=await q("v1/ledger"),t=[],n=e;for(let s=0;s<fn&&n>0&&t.length<50;s+=1){n=Math.max(0,n-Nt);let r=`v1/events?after=${n}.0&types=credit.retire&limit=${Nt}`,i=await q(r),c=new Set(t.map(({id:l})=>l)),a=i.events.filter(({id:l,outcome:p})=>!c.has(l)&&p==="applied");t.push(...a.reverse())}return{events:t,open:await gn(t),isAll:n===0}}function yn(){let{value:e,check:t,problem:n}=ce("retirements",hn);return e?m`<article>
    <h1>${o("谁抵消了自己的排放","Who offset emissions")}</h1>
    <p class="soft">
      ${o("抵消用掉的减排量就注销了，谁也不能再用。每一次都有证书。","Grams that offset something are retired: nobody can use them again. Each time there is a certificate.")}
    </p>
    <ol class="entries">
      ${e.events.map(({command:s,time:r,public:i,effects:c})=>{let[a]=c.credits??[],l=i?.beneficiary??e.open.get(s);return m`<${st}
          link=${$("retirements",s)}
          title=${l?m`<bdi>${l}</bdi>`:ue()}
          amount=${M(a?.amount??0)}
          below=${`${J(r)} · ${O(a?.unit.split(":")[1]??"")}`}
        />`})}
    </ol>
    ${!e.events.length&&m`<${ot}>${o("还没有人抵消过。","Nobody has done it yet.")}<//>`}
    ${!e.isAll&&m`<p class="soft">${o("这里只有最近的。更早的可以用编号搜索。","These are the latest ones. Search for the id of an earlier one.")}</p>`}
  </article>`:H({check:t,problem:n})}async function $n(e){let{policy:t}=await U(),n=await G(`v1/retirements/${encodeURIComponent(e)}/certificate`),s=await se(n,t);return{text:n,file:JSON.parse(n),verdict:s}}var wn=e=>t=>e.some(({kind:n,name:s,ok:r})=>n==="figure"&&s===`/${t}`&&r)?"checked":"told";function bn(e,t){let{figure:n,name:s}=yt(e),r=n==="beneficiary"&&e.beneficiary===null;return{holder:e.account,class:e.class,grams:e.grams,beneficiary:r?null:s,namedBy:n,purpose:e.purpose,statement:e.statement,time:e.time,first:e.first,last:e.last,id:e.id,signers:t}}function vn({id:e}){let t=qe(),{value:n,check:s,problem:r}=ce(`certificate ${e}`,()=>$n(e));if(!n)return H({check:s,problem:r});let{text:i,file:c,verdict:a}=n,l=a.checks.find(({ok:d})=>!d)??null,p=a.ok&&c.id===e?a.checks:[];return m`<article>
    ${l&&m`<${R} check=${l} />`}
    <${wt} of=${bn(c,a.cosigners)} names=${t} standing=${wn(p)} />
    <p class="below">
      <a class="button" href=${$("certificate",e)}>${o("打印，带二维码","Print it with a QR code")}</a>
      <button class="quiet" onClick=${()=>nt(`${e}.json`,"application/json",i)}>
        ${o("保存证书文件","Save the certificate")}
      </button>
    </p>
    <p><a href=${gt(c.class)}>${o("这些减排量是从哪里来的","Where these grams come from")}</a></p>
    <details class="opens">
      <summary>${o("怎么证明是真的","What proves it")}</summary>
      <${Le} checks=${a.checks.filter(({kind:d})=>d!=="figure")} />
      <p><a href=${$("leaf",`${c.leaf_index}`)}>${o("账本里的这一条","Its entry in the ledger")}</a></p>
    </details>
  </article>`}function kn({rest:[e]}){return e?m`<${vn} id=${e.toLowerCase()} />`:m`<${yn} />`}u();var Sn={"account.close":["一个账户关闭了","An account was closed"],"account.erase":["有人删除了自己的行为数据","Somebody had erased what they did"],"account.freeze":["一个账户冻结了","An account was frozen"],"account.object":["有人反对更换账户的密钥","Somebody objected to new keys of an account"],"account.open":["开了一个账户","An account was opened"],"account.recover":["一个账户在找回","An account gets new keys"],"account.rekey":["一个账户换了手机或密钥","An account changed its phones or keys"],"account.settle":["一个账户结清了","An account was settled"],"account.thaw":["一个账户解冻了","An account was thawed"],"activity.attest":["核查了一批","A verifier decided on a batch"],"activity.lapse":["有的批次到期没有核查","Batches were not checked in time"],"activity.revoke":["收回了算错的","What was wrong was taken back"],"activity.submit":["报来了一批","A batch was reported"],"chain.observe":["记下了公共区块链的一个区块","A block of a public chain was noted"],"checkpoint.certified":["各单位签了名","The members signed"],"clearing.close":["两家单位对完了一个月的账","Two members closed a month"],"clearing.paid":["一个月的账付清了","A month was paid"],"credit.assign":["把减排量交给了别人","Grams were given"],"credit.cancel":["取消了减排量","Grams were cancelled"],"credit.retire":["用减排量抵消了排放","Grams were retired"],"credit.transfer":["转让了减排量","Grams were transferred"],"draw_key.add":["核查方加了抽样用的密钥","A verifier got a key for drawing samples"],"event_key.add":["加了一把防止重复计算的密钥","A key against double counting was added"],"factors.publish":["公布了排放因子","Emission factors were published"],"inventory.file":["提交了排放清单","An inventory of emissions was filed"],"inventory.green":["用绿证抵消了用电排放","Green certificates covered electricity"],"key.add":["一家单位加了密钥","A member got a key"],"key.revoke":["一家单位的密钥作废了","A key of a member was revoked"],"ledger.continues":["这本账接着上一本","This ledger goes on with an earlier one"],"ledger.genesis":["账本开张","The ledger was founded"],"member.admit":["来了一家新单位","A member was admitted"],"member.remove":["一家单位退出了","A member was removed"],"member.restore":["一家单位恢复参加","A member was restored"],"member.suspend":["一家单位暂停参加","A member was suspended"],"membership.abandon":["放弃更换节点","A change of nodes was given up"],"membership.change":["换了记账的节点","The nodes changed"],"membership.decide":["决定更换节点","A change of nodes was decided"],"methodology.publish":["公布了一种算法","A methodology was published"],"methodology.withdraw":["停用了一种算法","A methodology was withdrawn"],"node.move":["一个节点换了地址","A node has a new address"],"offer.close":["一样权益下架了","An offer was closed"],"offer.publish":["积分能换新的东西了","An offer was published"],"offer.restock":["一样权益补了货","An offer was restocked"],"offer.revise":["一样权益改了","An offer was revised"],"points.expire":["有积分到期了","Points expired"],"points.mature":["有积分可以用了","Points became available"],"programme.publish":["公布了积分规则","The rules of points were published"],"proposal.expire":["一个提案过期了","A proposal expired"],"proposal.open":["有了一个提案","A proposal was opened"],"proposal.vote":["有单位投了票","A member voted"],"proposal.withdraw":["一个提案撤回了","A proposal was withdrawn"],"redemption.confirm":["用积分换了东西","Points were spent"],"redemption.expire":["有预留没人来取","Reservations expired"],"redemption.refund":["退了积分","Points were refunded"],"redemption.release":["取消了一次兑换","A reservation was cancelled"],"redemption.reserve":["预留了一样东西","Something was reserved for points"],"redemption.unpaid":["一次离线兑换没有付成","A sale without a network was not paid"],"role.end":["一家单位不再做某件事","A role ended"],"role.grant":["一家单位可以做一件新的事","A member got a role"],"role.limit":["限制了托管成员每天能代办多少","What a custodian does alone was limited"],"rules.activate":["决定用新的规则","New rules were decided"],"scheme.publish":["公布了一套碳普惠规则","A scheme was published"],"scheme.review":["定了核查结论要几个人签署","It was decided how many people sign a verdict"],"shop.enrol":["来了一家商户","A shop was enrolled"],"threshold.set":["改了表决需要的票数","The votes that a decision needs have changed"],"voucher.ask":["有人要一张兑换券","Somebody asked for a voucher"],"voucher.send":["送出了一张兑换券","A voucher was sent"],"voucher.use":["用了一张兑换券","A voucher was used"]};function xn(e){let t=Sn[e];return t?o(...t):o("新的一类记录","An entry of a new kind")}var To=(e,t)=>t==="refused"?o("一条没有执行的指令","A command that was refused"):xn(e);function Mo(e,t){let{batch:n,retirement:s,offer:r,document:i,proposal:c}=t,a=[];if(n&&a.push([o("这一批的来历","The story of this batch"),$("batches",n.id)]),s&&a.push([o("证书","The certificate"),$("retirements",s.id)]),r&&a.push([o("这样权益","The offer"),$("offers",r.id)]),c&&a.push([o("提案","The proposal"),$("proposals",c.id)]),i){let l=e==="factors.publish"?"factors":"methodologies";a.push([i.ref,$(l,i.ref)])}return a}export{ct as a,mt as b,gt as c,Gt as d,xn as e,To as f,Mo as g,_s as h,wt as i,ye as j,Ct as k,Ks as l,mo as m,ln as n,lo as o,wn as p,bn as q,kn as r};
