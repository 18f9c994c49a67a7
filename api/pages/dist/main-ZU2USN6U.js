import{a as Fe,b as Ne,c as Ce,d as Re,e as Le}from"./part-D23EO67B.js";import{a as Ee,b as je,c as Ae,d as We,e as He,f as _e}from"./part-K6LBJVUG.js";import{A as $,B as le,Ba as C,Ca as R,D as N,Db as Me,E as g,Ea as L,Eb as De,F as me,Ha as ue,Ia as de,J as ce,Ja as $e,Ka as fe,M as r,Mb as ze,N as b,O as k,R as pe,Ra as he,a as ne,ab as ge,b as M,c as D,d as se,eb as we,gb as ye,h as _,hb as ve,i as re,ib as be,j as A,jb as Y,jc as Ie,kb as z,l as W,lb as ke,m as ie,mb as Se,ob as Ve,p as T,pb as Pe,qb as I,r as F,s as h,sb as Oe,u as O,ub as H,v as ae,w as t,wa as E,wb as Te,xb as xe,yb as V,z as x,zb as Be}from"./part-Z5XWE7H3.js";import{d as u}from"./part-RW36OBEU.js";u();u();u();u();var K=["system","dark","light"];function Ye(e){document.documentElement.dataset.theme=e}Ye(M("theme")??"system");function Ke(){let e=K.indexOf(M("theme")??"system"),o=K[(e+1)%K.length]??"system";D("theme",o),Ye(o)}function Ge(){let e=M("theme");return e==="dark"?t("深色","Dark"):e==="light"?t("浅色","Light"):t("跟随系统","Auto")}var Je=()=>[{title:t("省下了多少","What was saved"),entries:[["",t("首页","First page")],["batches",t("每一批的来历","Where it comes from")],["methodologies",t("怎么算的","How it is computed")],["supply",t("每一克在哪里","Where every gram is")],["retirements",t("谁用掉了","Who has used it")],["inventories",t("谁做到了碳中和","Who is carbon neutral")],["figures",t("下载数字","Get the figures")]]},{title:t("积分","Points"),entries:[["offers",t("积分能换什么","What points buy")],["wallet",t("我的钱包","My wallet")]]},{title:t("凭什么相信","Why believe it"),entries:[["verify",t("证书是真是假","Is a certificate genuine?")],["members",t("谁在记这本账","Who keeps this ledger")],["proposals",t("他们决定了什么","What they decide")],["log",t("每一条记录","Every entry")],["blocks",t("区块","Blocks")]]},{title:t("工作台","At work"),entries:[["shop",t("收银台","Till")],["verifier",t("核查台","Verifier's desk")],["wall",t("大屏","A wall for the town hall")],["work",t("商户、核查机构、开发者","For shops and developers")]]}],G=e=>e&&Je().flatMap(({entries:o})=>o).find(([o])=>o===e)?.[1]||"",gt=["batches","offers","verify","members","figures","work"],Qe=()=>r`<ul>
  ${gt.map(e=>r`<li><a href=${h(e)}>${G(e)}</a></li>`)}
</ul>`;function wt(){let e=n=>{n.preventDefault();let s=n.currentTarget,a=String(new FormData(s).get("words")).trim();a&&(location.hash=h("search",a))},o=t("名称、编号、哈希…","Name, number, digest…");return r`<form class="search" role="search" onSubmit=${e}>
    <input name="words" type="search" aria-label=${t("搜索账本","Search the ledger")} placeholder=${o} />
    <button>${t("搜索","Search")}</button>
  </form>`}function Ue({route:e,redraw:o,close:n}){k(()=>{let i=l=>{l.key==="Escape"&&n()};return addEventListener("keydown",i),()=>removeEventListener("keydown",i)},[]);let s=()=>{Ke(),o()},a=([i,l])=>r`<li>
    <a href=${h(i)} aria-current=${i===e.name?"page":null} onClick=${n}>${l}</a>
  </li>`;return r`<nav id="menu" aria-label=${t("目录","Menu")}>
    <div>
      ${Je().map(({title:i,entries:l})=>r`<div><h2>${i}</h2><ul>${l.map(a)}</ul></div>`)}
    </div>
    <${wt} />
    <button class="plain" onClick=${s}>${t("颜色：","Colours: ")}${Ge()}</button>
  </nav>`}u();function qe(){let[e,o]=b(!1),n=s=>{s.preventDefault();let a=new FormData(s.currentTarget).get("address");ie(String(a))?location.reload():o(!0)};return r`<section class="ask">
    <h1>碳迹 Tanji</h1>
    <p>
      ${t("本文件可以查看任何成员的节点，并自己核对签名。请输入节点的地址。","This file shows the node of any member, and checks the signatures itself. Which node?")}
    </p>
    <form onSubmit=${n}>
      <label>
        ${t("节点地址","Address of the node")}
        <input name="address" type="url" required placeholder="https://node.example" />
      </label>
      <button>${t("打开","Open")}</button>
    </form>
    ${e&&r`<p role="alert">${t("这不是网址。","This is not an address such as https://node.example.")}</p>`}
  </section>`}u();function J({children:e}){let[o]=pe();if(!o)return r`<div>${e}</div>`;let n=`an answer of the node does not have the right form (${o})`;return r`<${C} check=${{kind:"receipt",name:"",ok:!1,why:n}} />`}u();u();u();var yt="12",vt=200,bt=520n,kt=56;async function St(e,o){let{ref:n}=e,s=await o(e),{json:a}=await ge("methodologies",n,s),i=a.inputs[0]?.unit==="m"?await Re(a,o):null,l=i&&Le(a,i.set);return i&&l?{method:a,factors:i,perKm:l,isProven:!!s&&i.isProven}:null}async function Vt(e,o){let n=o?async({ref:l})=>o[l]??"":Ce,{data:s}=await T("v1/methodologies?limit=500"),a=({ref:l})=>e.includes(l)?e.indexOf(l):e.length,i=s.filter(({superseded:l})=>!l).sort((l,m)=>a(l)-a(m));for(let l of i){let m=await St(l,n);if(m)return{ride:m}}return{ride:null}}var Pt=({method:e,factors:o},n)=>Ne(e,Fe(e,{[e.inputs[0]?.input??""]:n}),o.set),Xe=e=>(e?t("，",". "):t("。","."))+e;function Ot({ride:e,km:o,power:n}){let s=he(o.normalize("NFKC").replace(",","."),"m"),a=Math.min(vt,Number(e.method.inputs[0]?.max)/1e3);if(s===null||Number(s)<1||Number(s)>a*1e3)return r`<p>${t(`请输入 ${a} 以内的公里数。`,`Type a number of kilometres, up to ${a}.`)}</p>`;let i=Pt(e,s)/1000000n,l=i*bt,m=n&&Se(n),c=m?be(l,m):0;return r`<p>
      ${t("一次少排","One ride saves")} <b>${$(i)} ${t("克","g")}</b>${Xe(n?ke(i,n):"")}
    </p>
    <p>
      ${t(`每周五天来回，一年 ${g(l)}`,`There and back on five days a week, that is ${g(l)} a year`)}${Xe(m?z(l,m):"")}
    </p>
    ${c>0&&r`<div class="lit"><${I} lit=${c} longest=${Math.max(c,kt)} /></div>`}`}function Ze({ways:e,power:o,documents:n}){let[s,a]=b(yt),{value:i,check:l,problem:m}=E("own ride",()=>Vt(e,n));if(!i&&!l&&!m)return r`<span class="waiting" hidden></span>`;if(!i?.ride)return null;let{ride:c}=i,{methodology:p,title:d}=c.method,f=le(c.perKm,6,1),v=Be(p)??t(V(p,d),`of ${V(p,d)}`),j=P=>a(P.currentTarget.value);return r`<section class="own-ride">
    <h2 data-fact data-mark=${c.isProven?"checked":"told"}>
      ${t(`${v}一公里`,`A kilometre ${v} `)}<wbr />${t(`少排 ${f} 克`,`saves ${f} g`)}
    </h2>
    <label>
      ${t("您的路程","Your way")}
      <input inputmode="decimal" autocomplete="off" maxlength="6" value=${s} onInput=${j} /> ${t("公里","km")}
    </label>
    <div role="status"><${Ot} ride=${c} km=${s} power=${o} /></div>
    <small>${t("算法：","Computed by: ")}<a href=${h("methodologies",p)}>${t(d.zh,d.en)}</a></small>
  </section>`}u();var et=({is:e})=>e==="checked"?"lit":"";function tt({name:e,grams:o,whole:n}){let s=`${N(o,n)} ${g(n).split(" ").at(-1)}`;return r`<h2>${t(`${e}省得最多：`,`${e} saved most: `)}<wbr />${s}</h2>`}function ot({bars:e,story:o,scale:n}){let s=o.month?.grams??0n,a=Y(e.map(({grams:l})=>l),n),i=Math.max(...a);return r`<ul class="ways ${et(o)}">
    ${e.map(({name:l,link:m,grams:c},p)=>r`<li data-fact data-mark=${o.is}>
        <span>${m?r`<a href=${m}>${l}</a>`:l}</span> <b>${N(c,s)}</b>
        <${I} lit=${a[p]} longest=${i} />
      </li>`)}
  </ul>`}function nt({story:e,scale:o}){let{ways:n,month:s,titles:a}=e,[i]=n;if(!s||!i||n.length<2||i[1]<=0n)return null;let l=c=>c?V(c,a[c]):t("更正","Corrections"),m=n.map(([c,p])=>({name:l(c),grams:p,...c&&{link:h("methodologies",c)}}));return r`<section>
    <${tt} name=${l(i[0])} grams=${i[1]} whole=${s.grams} />
    <${ot} bars=${m} story=${e} scale=${o} />
  </section>`}function Tt({map:e,parts:o,story:n,scale:s}){let a=n.month?.grams??0n,i=e.map(c=>o.find(([p])=>p===c)??[c,0n]),l=Y(i.map(([,c])=>c),s),m=o.reduce((c,[,p])=>p>c?p:c,0n);return r`<ul class="places ${et(n)}">
    ${i.map(([c,p],d)=>c?r`<li data-fact data-mark=${n.is}>
            <${Pe} lit=${l[d]} wide=${Ve(m,s)} /> ${H(c)} <b>${N(p,a)}</b>
          </li>`:r`<li aria-hidden="true"></li>`)}
  </ul>`}function xt(e){let o=e.map(([s])=>s),n=new Map;for(let[s,a]of e){let i=xe(s,o);n.set(i,(n.get(i)??0n)+a)}return[...n].sort(([,s],[,a])=>a>s?1:-1)}function st({story:e,scale:o}){let{regions:n,place:s,month:a}=e,i=xt(n.filter(([f])=>f&&f!==s&&Te(f,s))),[l]=i;if(!a||!l||i.length<2||l[1]<=0n)return null;let m=Oe(s),c=m!==null&&i.every(([f])=>m.includes(f)),p=a.grams-i.reduce((f,[,v])=>f+v,0n),d=i.map(([f,v])=>({name:H(f),grams:v}));return r`<section>
    <${tt} name=${H(l[0])} grams=${l[1]} whole=${a.grams} />
    ${c?r`<${Tt} map=${m} parts=${i} story=${e} scale=${o} />`:r`<${ot} bars=${d} story=${e} scale=${o} />`}
    ${p>0n&&r`<p data-fact data-mark=${e.is}>
      <small>${t(`另有 ${g(p)} 没有记到区。`,`Another ${g(p)} has no district.`)}</small>
    </p>`}
  </section>`}u();function Et({policy:e,checkpoint:o}){let[,n=""]=/^group alliance (\d+) /m.exec(e)??[];return Number(n)||o.cosigners.length}var jt={checked:"✓",waiting:"…",told:"–",wrong:"✗"};function Bt(e,o,n){let s=o?t("这本账","this ledger"):t("这个数字","this figure");if(e==="checked"){let a=n===1?"one organisation":`${n} organisations`;return t(`${n} 家单位签了名，您的设备核对过`,`Signed by ${a}, checked by your device`)}return e==="waiting"?t(`您的设备正在核对${s}`,`Your device is checking ${s}`):e==="told"?t(`您的设备还没有核对${s}`,`Your device has not checked ${s} yet`):t(`核对没有通过，请不要相信${s}`,`The check failed. Do not believe ${s}`)}function Mt({is:e,size:o,done:n}){let s=$(o);return e==="checked"?r`<p>
      ${t(`您的设备把账本的 ${s} 条记录全部加了一遍，得出的就是这个数。`,`Your device has added up all ${s} entries of the ledger itself, and this is the sum.`)}
    </p>`:r`<p>
    ${t(`您的设备会把账本的 ${s} 条记录全部加一遍。加完以前，这里的数是这个网站说的。`,`Your device adds up all ${s} entries of the ledger itself. Until then, you see what this site says.`)}
    ${n>0&&` ${t(`已经加了 ${$(n)} 条。`,`${$(n)} are done.`)}`}
  </p>`}var rt=()=>t("这个网站现在没有回答。","This site gives no answer now.");function Dt({signed:e,sums:o,list:n}){let{left:s,begin:a,done:i,problem:l}=o,m=$(e.size);return r`<p>
      ${n.length>1?t(`${n.length} 家单位各自把账本的 ${m} 条记录加了一遍，在得数上签了名：`,`${n.length} organisations have each added up ${m} entries of the ledger and signed the sums: `):t(`只有一家单位把账本的 ${m} 条记录加了一遍，在得数上签了名：`,`Only one organisation has added up ${m} entries of the ledger and signed the sums: `)}
      ${n}${t("。",". ")}
      ${t("您的设备核对了签名，没有自己加。","Your device has checked the signatures. It has not added up the entries itself.")}
    </p>
    ${s>0?r`<p><button onClick=${a}>${t(`自己把 ${$(s)} 条记录加一遍`,`Add up ${$(s)} entries here, too`)}</button></p>`:r`<p role="status">${t(`正在自己加，已经加了 ${$(i)} 条。`,`Adding them up here: ${$(i)} are done.`)}${l&&` ${rt()}`}</p>`}`}var At=({gramsPerKwh:e,source:o,set:n,is:s})=>r`<p data-fact data-mark=${s}>
    ${t(`一盏灯是 10 瓦。发一度电排放 ${$(e)} 克二氧化碳，来源：`,`A lamp has 10 watts. A kilowatt-hour causes ${$(e)} g of CO₂. Source: `)}
    <a href=${h("factors",n)}><${we} of=${o} /></a>${t("。",".")}
  </p>`;function Wt({known:e,is:o,sums:n,signed:s,power:a}){let{cosigners:i,size:l}=e.checkpoint,m=ze(),c=(s?.signers??i).map((d,f)=>r`${f>0&&t("、",", ")}<a href=${h("members",d)} data-fact data-mark="checked">${x(m.get(d),d)}</a>`),p=Et(e);return r`<div>
    ${s?r`<${Dt} signed=${s} sums=${n} list=${c} />`:r`<${Mt} is=${o} size=${l} done=${n.done} />
          <p>
            ${i.length>1?t(`${i.length} 家单位也各自算过，并签了名：`,`${i.length} organisations have computed it, too, and signed it: `):t("只有一家单位算过并签了名：","Only one organisation has computed and signed it: ")}
            ${c}${t("。",".")}
          </p>`}
    <p>
      ${t("每一批都先经另一家机构核查，核查方式见该批次的页面。减排量算在公布的那个月；为保护个人隐私，涉及人数太少的部分可能暂不公布。","A verifier from another organisation attests each batch, whose page says how. Savings count in the month of their publication. For privacy, those of too few people may not be published yet.")}
    </p>
    <h2>${t("什么情况下它还会是假的","How it could still be false")}</h2>
    <ul>
      <li>${p>1?t(`其中 ${p} 家串通好，一起签假账。`,`${p} of them sign false books together.`):t("这一家自己签假账。","This one signs false books.")}</li>
      <li>${t("有人报了没有发生过的出行，核查机构没看出来。","Somebody reports rides that never happened, and the verifier does not notice.")}</li>
      <li>
        ${t("这个网页本身在骗您。","This page itself lies. ")}
        <a href=${h("members")}>${t("换一家单位的网页看看","Look at the page of another organisation")}</a>${t("。",".")}
      </li>
    </ul>
    ${a&&r`<${At} ...${a} />`}
    <details class="opens">
      <summary>${t("签名和哈希","Signatures and hashes")}</summary>
      <${de} ...${e} />
    </details>
    <p><a href=${h("log")}>${t("每一条记录","Every entry")}</a></p>
  </div>`}function Q({is:e,sums:o,signed:n,isEmpty:s,power:a}){let{value:i}=ue(),{failed:l,left:m,begin:c,problem:p}=o;return r`<div class="proof">
    <details class="opens ${e}">
      <summary><b aria-hidden="true">${jt[e]}</b> <span role="status">${Bt(e,s,(n?.signers??i?.checkpoint.cosigners??[]).length)}</span></summary>
      ${i&&!l&&r`<${Wt} ...${{known:i,is:e,sums:o,signed:n,power:a}} />`}
    </details>
    ${l&&r`<${C} check=${l} />`}
    ${!l&&!n&&m>0&&r`<p>
      <button onClick=${c}>${t(`现在核对 ${$(m)} 条记录`,`Check ${$(m)} entries now`)}</button>
    </p>`}
    ${!l&&e==="told"&&p&&r`<p class="soft">${rt()}</p>`}
  </div>`}u();var Ft=30*6e4,it=864e5;function at({ledger:e,size:o,months:n,days:s,titles:a}){let i={};for(let l of Object.values(n))for(let[m,c]of Object.entries(l)){let p=m.split(":")[1]??"";i[p]=String(BigInt(i[p]??0)+BigInt(c))}return{ledger:e,size:o,ways:i,days:s,titles:a}}function lt({ledger:e,size:o,methodologies:n,parts:s}){let a=_(Date.now()).slice(8,10)==="01";return{ledger:e,size:o,ways:Object.fromEntries(n.map(({methodology:i,grams:l})=>[i,l])),days:a?{}:Object.fromEntries((s?.days??[]).map(({day:i,grams:l})=>[i,l])),titles:Object.fromEntries(n.map(({methodology:i,title:l})=>[i,l]))}}var mt=({size:e,ways:o})=>({at:Date.now(),size:e,ways:o}),ct=({ledger:e})=>`visits ${e.slice(0,16)}`,U;function Nt(e){if(U===void 0){let o=se(ct(e));U=(o&&Date.now()-o.now.at>Ft?o.now:o?.last)??null}return U}function Ct(e,o){return Object.entries(e.ways).map(([s,a])=>[s,BigInt(a)-BigInt(o.ways[s]??0)]).filter(([,s])=>s!==0n)}var Rt=60*it;function pt({title:e,from:o,children:n}){let[s,a]=b(!1),i=({issued_at:l})=>(l??0)>=o;return r`<details class="opens since" onToggle=${l=>a(l.currentTarget.open)}>
    <summary data-fact data-mark="checked"><b aria-hidden="true">+</b> <span>${e}</span></summary>
    <div>
      ${s&&r`<${Ie} filters=${{state:"issued"}} from=${o-Rt} keep=${i} least=${3} isPart />`}
      ${n}
    </div>
  </details>`}var Lt=e=>`${e>0n?"+":""}${g(e)}`;function zt({saved:e,last:o}){let n=Ct(mt(e),o),s=me(n.map(([,m])=>m)),[a,i]=[ce(o.at),e.size-o.size],l=s>0n?t(`您${a}来过，到现在又多了 ${g(s)}`,`${g(s)} more since your visit on ${a}`):s<0n?t(`您${a}来过，到现在更正收回了 ${g(-s)}`,`${g(-s)} taken back since your visit on ${a}`):t(`您${a}来过，到现在没有公布新的减排`,`No new savings were published since your visit on ${a}`);return r`<${pt} title=${l} from=${o.at}>
    ${n.length>0&&r`<p>${n.map(([m,c])=>`${m?V(m,e.titles[m]):t("更正","Corrections")} ${Lt(c)}`).join(t("，",", "))}${t("。",".")}</p>`}
    <p>
      ${t(`您上次看到的 ${$(o.size)} 条记录，一条也没有改。`,`The ${$(o.size)} entries that you saw then are unchanged.`)}
      ${i>0&&r` <a href="${h("log")}?from=${o.size}">${t(`新增 ${$(i)} 条`,`${$(i)} are new`)}</a>`}
    </p>
  <//>`}function It({saved:e}){let[o="",n=""]=[0,1].map(i=>_(Date.now()-i*it).slice(0,10)),s=BigInt(e.days[o]??0)+BigInt(e.days[n]??0);if(s<=0n)return null;let a=t(`从昨天到现在，又多了 ${g(s)}`,`${g(s)} more since yesterday`);return r`<${pt} title=${a} from=${re(n)}><//>`}function ut({saved:e}){let o=Nt(e);return k(()=>{D(ct(e),JSON.stringify({now:mt(e),last:o}))},[e.size]),o?r`<${zt} saved=${e} last=${o} />`:r`<${It} saved=${e} />`}function Ht({story:e,month:o,scale:n,power:s}){let a=De(e,o),{before:i,figure:l,unit:m,after:c,how:p}=a,d=z(o.grams,n),f=e.is==="checked"?s?.is:e.is;return r`<div>
    <h1 class="finding" data-fact data-mark=${e.is}>
      ${i}<br />
      <b style=${{"--em":Me(a)}}>${l}<span>${m}</span></b> ${c}
    </h1>
    ${d&&e.is!=="wrong"&&r`<p class="big" data-fact data-mark=${f}>${d}</p>`}
    ${p&&r`<p data-fact data-mark=${e.is}>${p}</p>`}
  </div>`}function q({query:e}){let o=_e(),{story:n,sums:s,problem:a}=He(e.get("month"),o.version),i=s.books?null:n?.signed??null,l=s.books?.documents??(i?void 0:null),m=ye(n?.place||"CN",{documents:l}),c=m??null,p=s.books!==null;if(k(()=>{p&&import("./part-UJERDKVU.js").catch(()=>null)},[p]),a)return r`<${R} problem=${a} />`;if(!n)return s.failed?r`<${Q} is="wrong" sums=${s} signed=${null} isEmpty=${!0} power=${null} />`:L();let{is:d,months:f,month:v}=n,j=f.reduce((B,{grams:oe})=>oe>B?oe:B,0n),P=ve(j,c?.is==="wrong"?null:c),ee={story:n,most:j,scale:P},te=s.books?at(s.books):i&&lt(i);return r`<div>
    <div class="top">
      ${v?r`<${Ht} story=${n} month=${v} scale=${P} power=${c} />`:r`<${Ee} />`}
      <${Q} is=${d} sums=${s} signed=${i} isEmpty=${!v} power=${c} />
      ${v?m!==void 0&&r`<div>
            <${Ae} ...${ee} /><${We} ...${ee} />
          </div>`:r`<${je} />`}
      ${te&&r`<${ut} saved=${te} />`}
    </div>
    ${d!=="wrong"&&r`<div class="chapters">
      ${d!=="waiting"&&r`<${Ze} ways=${n.ways.map(([B])=>B)} power=${c} documents=${l} />`}
      <${st} story=${n} scale=${P} />
      <${nt} story=${n} scale=${P} />
    </div>`}
  </div>`}var w=e=>async()=>(await import("./part-UJERDKVU.js"))[e],S=e=>async()=>(await import("./part-UJFFI6QV.js"))[e],dt=new Map([["",q]]),$t=new Map([["batches",w("batches")],["blocks",w("blocks")],["factors",w("factors")],["figures",w("figures")],["leaf",w("leaf")],["log",w("log")],["members",w("members")],["methodologies",w("methodologies")],["offers",w("offers")],["proposals",w("proposals")],["retirements",w("retirements")],["search",w("search")],["supply",w("supply")],["work",w("work")],["certificate",S("certificate")],["company",S("company")],["inventories",S("inventories")],["inventory",S("inventory")],["shop",S("shop")],["verifier",S("verifier")],["verify",S("verify")],["wall",S("wall")],["wallet",S("wallet")]]);var _t=["shop","verifier","wallet"];function Yt({root:e}){let[,o,n]=/^(.+?)\s*([（(].*)?$/.exec(x(e?.name,t("碳迹","Tanji")))??[];return r`<a class="brand" href=${h("")}>${o}${n&&r` <small>${n}</small>`}</a>`}function Kt({root:e,isOpen:o,toggle:n,redraw:s}){let a=()=>{ae(O()==="zh"?"en":"zh"),s()};return r`<header>
    <${Yt} root=${e} />
    <button class="plain" lang=${O()==="zh"?"en":"zh"} onClick=${a}>
      ${O()==="zh"?"English":"中文"}
    </button>
    <button id="open-menu" class="plain" aria-expanded=${o} aria-controls="menu" onClick=${n}>
      ${t("目录","Menu")}
    </button>
  </header>`}function X({route:e}){let o=dt.get(e.name),{value:n,check:s,problem:a}=E(`page ${e.name}`,async()=>{let m=$t.get(e.name);return o??(m?m():T(`pages/${e.name}`))});if(a)return r`<h1>${t("没有这个页面","There is no such page")}</h1>
    <${R} problem=${a} />`;if(s)return r`<h1>${t("网页没有加载成功","The page could not be loaded")}</h1>
    <p><button onClick=${()=>location.reload()}>${t("重新加载","Load it again")}</button></p>`;let i=o??n;if(!i)return L();let l=[e.name,...e.rest].join("/");return r`<${J} key=${l}><${i} ...${e} /><//>`}function Gt({root:e,page:o}){return r`<footer>
    ${o!==""&&r`<${J}><${fe} /><//>`}
    ${!_t.includes(o)&&r`<${Qe} />`}
    <p>
      <small>
        ${t("打勾的内容由您的浏览器按各单位的签名核对过，其余是这个网站说的。","What has a tick was checked by your browser against the signatures of the organisations. The rest is what this site says.")}${" "}
        ${A?r`${t("节点","Node")} ${W()}`:r`<a href="pages/tanji.html">${t("把这些网页存为一个文件","Save these pages as one file")}</a>`}
        ${" · "}<a href="${W()}pages/api.html">API</a>${" · "}Tanji ${String(e?.version??"").replace(/~.*/,"")}
      </small>
    </p>
  </footer>`}function Jt(){let[e,o]=b(()=>F(location.hash));return k(()=>{let n=i=>i.split("?",1)[0]??"",s=n(location.hash),a=()=>{o(F(location.hash)),n(location.hash)!==s&&(s=n(location.hash),document.getElementById("page")?.focus({preventScroll:!0}),scrollTo(0,0))};return addEventListener("hashchange",a),()=>removeEventListener("hashchange",a)},[]),e}function Qt(){return k(()=>{document.documentElement.lang=O()},[]),r`<div class="frame">
    <${qe} />
    <${X} route=${F("#/verify")} />
  </div>`}function ft(){return W()?r`<${Ut} />`:r`<${Qt} />`}function Ut(){let e=Jt(),[,o]=b(0),[n,s]=b(!1),a=()=>o(d=>d+1),i=()=>{s(!1),document.getElementById("open-menu")?.focus()},{value:l}=E("root",()=>T("v1")),m=G(e.name),c=e.name==="wall",p=e.name==="";return k(()=>{document.documentElement.lang=O(),document.title=`${m}${m&&" · "}${x(l?.name,"Tanji")}`}),c?r`<${X} route=${e} />`:r`<div class="frame">
    <a class="skip" href="#page" onClick=${qt}>${t("跳到内容","Skip to the content")}</a>
    <${Kt} root=${l} isOpen=${n} toggle=${()=>s(!n)} redraw=${a} />
    ${n&&r`<${Ue} route=${e} redraw=${a} close=${i} />`}
    <main id="page" tabindex="-1">${!p&&r`<${$e} />`}<${X} route=${e} /></main>
    <${Gt} root=${l} page=${e.name} />
  </div>`}function qt(e){e.preventDefault(),document.getElementById("page")?.focus()}u();function ht(){location.protocol==="https:"&&setTimeout(()=>{navigator.serviceWorker?.register("pages/offline.js",{scope:"./"}).catch(()=>{})},8e3)}var Z=document.getElementById("app");Z&&(Z.textContent="",ne(r`<${ft} />`,Z));A||ht();
