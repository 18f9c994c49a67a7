import{a as Ne,b as Fe,c as Ce,d as Re,e as ze}from"./part-5R2X5XN4.js";import{a as Ee,b as je,c as We,d as Ae,e as He,f as _e}from"./part-X3AIM5IJ.js";import{A as $,Aa as C,B as me,Ba as R,Bb as Me,Cb as De,D as F,Da as z,E as g,F as le,Ga as ue,Ha as de,Ia as $e,J as ce,Ja as fe,Kb as Le,M as r,N as b,O as k,Pa as he,Q as pe,_a as ge,a as ne,b as M,c as D,cb as we,d as se,eb as ye,ec as Ie,fb as ve,gb as be,h as _,hb as Y,i as re,ib as L,j as W,jb as ke,kb as Se,l as A,m as ie,mb as Ve,nb as Pe,ob as I,p as T,qb as Oe,r as N,s as h,sb as H,u as O,ub as Te,v as ae,va as E,vb as xe,w as s,wb as V,xb as Be,z as x}from"./part-PK5YAMT6.js";import{d as u}from"./part-RW36OBEU.js";u();u();u();u();var K=["system","dark","light"];function Ye(e){document.documentElement.dataset.theme=e}Ye(M("theme")??"system");function Ke(){let e=K.indexOf(M("theme")??"system"),t=K[(e+1)%K.length]??"system";D("theme",t),Ye(t)}function Ge(){let e=M("theme");return e==="dark"?s("深色","Dark"):e==="light"?s("浅色","Light"):s("跟随系统","Auto")}var Je=()=>[{title:s("省下了多少","What was saved"),entries:[["",s("首页","First page")],["batches",s("每一批的来历","Where it comes from")],["methodologies",s("怎么算的","How it is computed")],["supply",s("每一克在哪里","Where every gram is")],["retirements",s("谁用掉了","Who has used it")],["inventories",s("谁做到了碳中和","Who is carbon neutral")],["figures",s("下载数字","Get the figures")]]},{title:s("积分","Points"),entries:[["offers",s("积分能换什么","What points buy")],["wallet",s("我的钱包","My wallet")]]},{title:s("凭什么相信","Why believe it"),entries:[["verify",s("证书是真是假","Is a certificate genuine?")],["members",s("谁在记这本账","Who keeps this ledger")],["proposals",s("他们决定了什么","What they decide")],["log",s("每一条记录","Every entry")],["blocks",s("区块","Blocks")]]},{title:s("工作台","At work"),entries:[["shop",s("收银台","Till")],["verifier",s("核查台","Verifier's desk")],["wall",s("大屏","A wall for the town hall")],["work",s("商户、核查机构、开发者","For shops and developers")]]}],G=e=>e&&Je().flatMap(({entries:t})=>t).find(([t])=>t===e)?.[1]||"",gt=["batches","offers","verify","members","figures","work"],Qe=()=>r`<ul>
  ${gt.map(e=>r`<li><a href=${h(e)}>${G(e)}</a></li>`)}
</ul>`;function wt(){let e=o=>{o.preventDefault();let n=o.currentTarget,a=String(new FormData(n).get("words")).trim();a&&(location.hash=h("search",a))},t=s("名称、编号、哈希…","Name, number, digest…");return r`<form class="search" role="search" onSubmit=${e}>
    <input name="words" type="search" aria-label=${s("搜索账本","Search the ledger")} placeholder=${t} />
    <button>${s("搜索","Search")}</button>
  </form>`}function Ue({route:e,redraw:t,close:o}){k(()=>{let i=m=>{m.key==="Escape"&&o()};return addEventListener("keydown",i),()=>removeEventListener("keydown",i)},[]);let n=()=>{Ke(),t()},a=([i,m])=>r`<li>
    <a href=${h(i)} aria-current=${i===e.name?"page":null} onClick=${o}>${m}</a>
  </li>`;return r`<nav id="menu" aria-label=${s("目录","Menu")}>
    <div>
      ${Je().map(({title:i,entries:m})=>r`<div><h2>${i}</h2><ul>${m.map(a)}</ul></div>`)}
    </div>
    <${wt} />
    <button class="plain" onClick=${n}>${s("颜色：","Colours: ")}${Ge()}</button>
  </nav>`}u();function qe(){let[e,t]=b(!1),o=n=>{n.preventDefault();let a=new FormData(n.currentTarget).get("address");ie(String(a))?location.reload():t(!0)};return r`<section class="ask">
    <h1>碳迹 Tanji</h1>
    <p>
      ${s("本文件可以查看任何成员的节点，并自己核对签名。请输入节点的地址。","This file shows the node of any member, and checks the signatures itself. Which node?")}
    </p>
    <form onSubmit=${o}>
      <label>
        ${s("节点地址","Address of the node")}
        <input name="address" type="url" required placeholder="https://node.example" />
      </label>
      <button>${s("打开","Open")}</button>
    </form>
    ${e&&r`<p role="alert">${s("这不是网址。","This is not an address such as https://node.example.")}</p>`}
  </section>`}u();function J({children:e}){let[t]=pe();if(!t)return r`<div>${e}</div>`;let o=`an answer of the node does not have the right form (${t})`;return r`<${C} check=${{kind:"receipt",name:"",ok:!1,why:o}} />`}u();u();u();var yt="12",vt=200,bt=520n,kt=56;async function St(e,t){let{ref:o}=e,n=await t(e),{json:a}=await ge("methodologies",o,n),i=a.inputs[0]?.unit==="m"?await Re(a,t):null,m=i&&ze(a,i.set);return i&&m?{method:a,factors:i,perKm:m,isProven:!!n&&i.isProven}:null}async function Vt(e,t){let o=t?async({ref:m})=>t[m]??"":Ce,{data:n}=await T("v1/methodologies?limit=500"),a=({ref:m})=>e.includes(m)?e.indexOf(m):e.length,i=n.filter(({superseded:m})=>!m).sort((m,c)=>a(m)-a(c));for(let m of i){let c=await St(m,o);if(c)return{ride:c}}return{ride:null}}var Pt=({method:e,factors:t},o)=>Fe(e,Ne(e,{[e.inputs[0]?.input??""]:o}),t.set),Xe=e=>(e?s("，",". "):s("。","."))+e;function Ot({ride:e,km:t,power:o}){let n=he(t.normalize("NFKC").replace(",","."),"m"),a=Math.min(vt,Number(e.method.inputs[0]?.max)/1e3);if(n===null||Number(n)<1||Number(n)>a*1e3)return r`<p>${s(`请输入 ${a} 以内的公里数。`,`Type a number of kilometres, up to ${a}.`)}</p>`;let i=Pt(e,n)/1000000n,m=i*bt,c=o&&Se(o),l=c?be(m,c):0;return r`<p>
      ${s("一次少排","One ride saves")} <b>${$(i)} ${s("克","g")}</b>${Xe(o?ke(i,o):"")}
    </p>
    <p>
      ${s(`每周五天来回，一年 ${g(m)}`,`There and back on five days a week, that is ${g(m)} a year`)}${Xe(c?L(m,c):"")}
    </p>
    ${l>0&&r`<div class="lit"><${I} lit=${l} longest=${Math.max(l,kt)} /></div>`}`}function Ze({ways:e,power:t,documents:o}){let[n,a]=b(yt),{value:i,check:m,problem:c}=E("own ride",()=>Vt(e,o));if(!i&&!m&&!c)return r`<span class="waiting" hidden></span>`;if(!i?.ride)return null;let{ride:l}=i,{methodology:p,title:d}=l.method,f=me(l.perKm,6,1),v=Be(p)??s(V(p,d),`of ${V(p,d)}`),j=P=>a(P.currentTarget.value);return r`<section class="own-ride">
    <h2 data-fact data-mark=${l.isProven?"checked":"told"}>
      ${s(`${v}一公里`,`A kilometre ${v} `)}<wbr />${s(`少排 ${f} 克`,`saves ${f} g`)}
    </h2>
    <label>
      ${s("您的路程","Your way")}
      <input inputmode="decimal" autocomplete="off" maxlength="6" value=${n} onInput=${j} /> ${s("公里","km")}
    </label>
    <div role="status"><${Ot} ride=${l} km=${n} power=${t} /></div>
    <small>${s("算法：","Computed by: ")}<a href=${h("methodologies",p)}>${s(d.zh,d.en)}</a></small>
  </section>`}u();var et=({is:e})=>e==="checked"?"lit":"";function tt({name:e,grams:t,whole:o}){let n=`${F(t,o)} ${g(o).split(" ").at(-1)}`;return r`<h2>${s(`${e}省得最多：`,`${e} saved most: `)}<wbr />${n}</h2>`}function ot({bars:e,story:t,scale:o}){let n=t.month?.grams??0n,a=Y(e.map(({grams:m})=>m),o),i=Math.max(...a);return r`<ul class="ways ${et(t)}">
    ${e.map(({name:m,link:c,grams:l},p)=>r`<li data-fact data-mark=${t.is}>
        <span>${c?r`<a href=${c}>${m}</a>`:m}</span> <b>${F(l,n)}</b>
        <${I} lit=${a[p]} longest=${i} />
      </li>`)}
  </ul>`}function nt({story:e,scale:t}){let{ways:o,month:n,titles:a}=e,[i]=o;if(!n||!i||o.length<2||i[1]<=0n)return null;let m=l=>l?V(l,a[l]):s("更正","Corrections"),c=o.map(([l,p])=>({name:m(l),grams:p,...l&&{link:h("methodologies",l)}}));return r`<section>
    <${tt} name=${m(i[0])} grams=${i[1]} whole=${n.grams} />
    <${ot} bars=${c} story=${e} scale=${t} />
  </section>`}function Tt({map:e,parts:t,story:o,scale:n}){let a=o.month?.grams??0n,i=e.map(l=>t.find(([p])=>p===l)??[l,0n]),m=Y(i.map(([,l])=>l),n),c=t.reduce((l,[,p])=>p>l?p:l,0n);return r`<ul class="places ${et(o)}">
    ${i.map(([l,p],d)=>l?r`<li data-fact data-mark=${o.is}>
            <${Pe} lit=${m[d]} wide=${Ve(c,n)} /> ${H(l)} <b>${F(p,a)}</b>
          </li>`:r`<li aria-hidden="true"></li>`)}
  </ul>`}function xt(e){let t=e.map(([n])=>n),o=new Map;for(let[n,a]of e){let i=xe(n,t);o.set(i,(o.get(i)??0n)+a)}return[...o].sort(([,n],[,a])=>a>n?1:-1)}function st({story:e,scale:t}){let{regions:o,place:n,month:a}=e,i=xt(o.filter(([f])=>f&&f!==n&&Te(f,n))),[m]=i;if(!a||!m||i.length<2||m[1]<=0n)return null;let c=Oe(n),l=c!==null&&i.every(([f])=>c.includes(f)),p=a.grams-i.reduce((f,[,v])=>f+v,0n),d=i.map(([f,v])=>({name:H(f),grams:v}));return r`<section>
    <${tt} name=${H(m[0])} grams=${m[1]} whole=${a.grams} />
    ${l?r`<${Tt} map=${c} parts=${i} story=${e} scale=${t} />`:r`<${ot} bars=${d} story=${e} scale=${t} />`}
    ${p>0n&&r`<p data-fact data-mark=${e.is}>
      <small>${s(`另有 ${g(p)} 没有记到区。`,`Another ${g(p)} has no district.`)}</small>
    </p>`}
  </section>`}u();function Et({policy:e,checkpoint:t}){let[,o=""]=/^group alliance (\d+) /m.exec(e)??[];return Number(o)||t.cosigners.length}var jt={checked:"✓",waiting:"…",told:"–",wrong:"✗"};function Bt(e,t,o){let n=t?s("这本账","this ledger"):s("这个数字","this figure");if(e==="checked"){let a=o===1?"one organisation":`${o} organisations`;return s(`${o} 家单位签了名，您的设备核对过`,`Signed by ${a}, checked by your device`)}return e==="waiting"?s(`您的设备正在核对${n}`,`Your device is checking ${n}`):e==="told"?s(`您的设备还没有核对${n}`,`Your device has not checked ${n} yet`):s(`核对没有通过，请不要相信${n}`,`The check failed. Do not believe ${n}`)}function Mt({is:e,size:t,done:o}){let n=$(t);return e==="checked"?r`<p>
      ${s(`您的设备把账本的 ${n} 条记录全部加了一遍，得出的就是这个数。`,`Your device has added up all ${n} entries of the ledger itself, and this is the sum.`)}
    </p>`:r`<p>
    ${s(`您的设备会把账本的 ${n} 条记录全部加一遍。加完以前，这里的数是这个网站说的。`,`Your device adds up all ${n} entries of the ledger itself. Until then, you see what this site says.`)}
    ${o>0&&` ${s(`已经加了 ${$(o)} 条。`,`${$(o)} are done.`)}`}
  </p>`}var rt=()=>s("这个网站现在没有回答。","This site gives no answer now.");function Dt({signed:e,sums:t,list:o}){let{left:n,begin:a,done:i,problem:m}=t,c=$(e.size);return r`<p>
      ${o.length>1?s(`${o.length} 家单位各自把账本的 ${c} 条记录加了一遍，在得数上签了名：`,`${o.length} organisations have each added up ${c} entries of the ledger and signed the sums: `):s(`只有一家单位把账本的 ${c} 条记录加了一遍，在得数上签了名：`,`Only one organisation has added up ${c} entries of the ledger and signed the sums: `)}
      ${o}${s("。",". ")}
      ${s("您的设备核对了签名，没有自己加。","Your device has checked the signatures. It has not added up the entries itself.")}
    </p>
    ${n>0?r`<p><button onClick=${a}>${s(`自己把 ${$(n)} 条记录加一遍`,`Add up ${$(n)} entries here, too`)}</button></p>`:r`<p role="status">${s(`正在自己加，已经加了 ${$(i)} 条。`,`Adding them up here: ${$(i)} are done.`)}${m&&` ${rt()}`}</p>`}`}var Wt=({gramsPerKwh:e,source:t,set:o,is:n})=>r`<p data-fact data-mark=${n}>
    ${s(`一盏灯是 10 瓦。发一度电排放 ${$(e)} 克二氧化碳，来源：`,`A lamp has 10 watts. A kilowatt-hour causes ${$(e)} g of CO₂. Source: `)}
    <a href=${h("factors",o)}><${we} of=${t} /></a>${s("。",".")}
  </p>`;function At({known:e,is:t,sums:o,signed:n,power:a}){let{cosigners:i,size:m}=e.checkpoint,c=Le(),l=(n?.signers??i).map((d,f)=>r`${f>0&&s("、",", ")}<a href=${h("members",d)} data-fact data-mark="checked">${x(c.get(d),d)}</a>`),p=Et(e);return r`<div>
    ${n?r`<${Dt} signed=${n} sums=${o} list=${l} />`:r`<${Mt} is=${t} size=${m} done=${o.done} />
          <p>
            ${i.length>1?s(`${i.length} 家单位也各自算过，并签了名：`,`${i.length} organisations have computed it, too, and signed it: `):s("只有一家单位算过并签了名：","Only one organisation has computed and signed it: ")}
            ${l}${s("。",".")}
          </p>`}
    <p>
      ${s("每一批都先由另一家核查机构抽查，核实以后才算进当月。","Before a batch counts, a verifier from another organisation looks at a sample of it. It counts in the month of that check.")}
    </p>
    <h2>${s("什么情况下它还会是假的","How it could still be false")}</h2>
    <ul>
      <li>${p>1?s(`其中 ${p} 家串通好，一起签假账。`,`${p} of them sign false books together.`):s("这一家自己签假账。","This one signs false books.")}</li>
      <li>${s("有人报了没有发生过的出行，核查机构没看出来。","Somebody reports rides that never happened, and the verifier does not notice.")}</li>
      <li>
        ${s("这个网页本身在骗您。","This page itself lies. ")}
        <a href=${h("members")}>${s("换一家单位的网页看看","Look at the page of another organisation")}</a>${s("。",".")}
      </li>
    </ul>
    ${a&&r`<${Wt} ...${a} />`}
    <details class="opens">
      <summary>${s("签名和哈希","Signatures and hashes")}</summary>
      <${de} ...${e} />
    </details>
    <p><a href=${h("log")}>${s("每一条记录","Every entry")}</a></p>
  </div>`}function Q({is:e,sums:t,signed:o,isEmpty:n,power:a}){let{value:i}=ue(),{failed:m,left:c,begin:l,problem:p}=t;return r`<div class="proof">
    <details class="opens ${e}">
      <summary><b aria-hidden="true">${jt[e]}</b> <span role="status">${Bt(e,n,(o?.signers??i?.checkpoint.cosigners??[]).length)}</span></summary>
      ${i&&!m&&r`<${At} ...${{known:i,is:e,sums:t,signed:o,power:a}} />`}
    </details>
    ${m&&r`<${C} check=${m} />`}
    ${!m&&!o&&c>0&&r`<p>
      <button onClick=${l}>${s(`现在核对 ${$(c)} 条记录`,`Check ${$(c)} entries now`)}</button>
    </p>`}
    ${!m&&e==="told"&&p&&r`<p class="soft">${rt()}</p>`}
  </div>`}u();var Nt=30*6e4,it=864e5;function at({ledger:e,size:t,months:o,days:n,titles:a}){let i={};for(let m of Object.values(o))for(let[c,l]of Object.entries(m)){let p=c.split(":")[1]??"";i[p]=String(BigInt(i[p]??0)+BigInt(l))}return{ledger:e,size:t,ways:i,days:n,titles:a}}function mt({ledger:e,size:t,methodologies:o,parts:n}){let a=_(Date.now()).slice(8,10)==="01";return{ledger:e,size:t,ways:Object.fromEntries(o.map(({methodology:i,grams:m})=>[i,m])),days:a?{}:Object.fromEntries((n?.days??[]).map(({day:i,grams:m})=>[i,m])),titles:Object.fromEntries(o.map(({methodology:i,title:m})=>[i,m]))}}var lt=({size:e,ways:t})=>({at:Date.now(),size:e,ways:t}),ct=({ledger:e})=>`visits ${e.slice(0,16)}`,U;function Ft(e){if(U===void 0){let t=se(ct(e));U=(t&&Date.now()-t.now.at>Nt?t.now:t?.last)??null}return U}function Ct(e,t){return Object.entries(e.ways).map(([n,a])=>[n,BigInt(a)-BigInt(t.ways[n]??0)]).filter(([,n])=>n!==0n)}var Rt=60*it;function pt({title:e,from:t,children:o}){let[n,a]=b(!1),i=({issued_at:m})=>(m??0)>=t;return r`<details class="opens since" onToggle=${m=>a(m.currentTarget.open)}>
    <summary data-fact data-mark="checked"><b aria-hidden="true">+</b> <span>${e}</span></summary>
    <div>
      ${n&&r`<${Ie} filters=${{state:"issued"}} from=${t-Rt} keep=${i} least=${3} isPart />`}
      ${o}
    </div>
  </details>`}var zt=e=>`${e>0n?"+":""}${g(e)}`;function Lt({saved:e,last:t}){let o=Ct(lt(e),t),n=le(o.map(([,c])=>c)),[a,i]=[ce(t.at),e.size-t.size],m=n>0n?s(`您${a}来过，到现在又多了 ${g(n)}`,`${g(n)} more since your visit on ${a}`):n<0n?s(`您${a}来过，到现在更正收回了 ${g(-n)}`,`${g(-n)} taken back since your visit on ${a}`):s(`您${a}来过，到现在没有新的减排`,`Nothing was saved since your visit on ${a}`);return r`<${pt} title=${m} from=${t.at}>
    ${o.length>0&&r`<p>${o.map(([c,l])=>`${c?V(c,e.titles[c]):s("更正","Corrections")} ${zt(l)}`).join(s("，",", "))}${s("。",".")}</p>`}
    <p>
      ${s(`您上次看到的 ${$(t.size)} 条记录，一条也没有改。`,`The ${$(t.size)} entries that you saw then are unchanged.`)}
      ${i>0&&r` <a href="${h("log")}?from=${t.size}">${s(`新增 ${$(i)} 条`,`${$(i)} are new`)}</a>`}
    </p>
  <//>`}function It({saved:e}){let[t="",o=""]=[0,1].map(i=>_(Date.now()-i*it).slice(0,10)),n=BigInt(e.days[t]??0)+BigInt(e.days[o]??0);if(n<=0n)return null;let a=s(`从昨天到现在，又多了 ${g(n)}`,`${g(n)} more since yesterday`);return r`<${pt} title=${a} from=${re(o)}><//>`}function ut({saved:e}){let t=Ft(e);return k(()=>{D(ct(e),JSON.stringify({now:lt(e),last:t}))},[e.size]),t?r`<${Lt} saved=${e} last=${t} />`:r`<${It} saved=${e} />`}function Ht({story:e,month:t,scale:o,power:n}){let a=De(e,t),{before:i,figure:m,unit:c,after:l,how:p}=a,d=L(t.grams,o),f=e.is==="checked"?n?.is:e.is;return r`<div>
    <h1 class="finding" data-fact data-mark=${e.is}>
      ${i}<br />
      <b style=${{"--em":Me(a)}}>${m}<span>${c}</span></b> ${l}
    </h1>
    ${d&&e.is!=="wrong"&&r`<p class="big" data-fact data-mark=${f}>${d}</p>`}
    ${p&&r`<p data-fact data-mark=${e.is}>${p}</p>`}
  </div>`}function q({query:e}){let t=_e(),{story:o,sums:n,problem:a}=He(e.get("month"),t.version),i=n.books?null:o?.signed??null,m=n.books?.documents??(i?void 0:null),c=ye(o?.place||"CN",{documents:m}),l=c??null,p=n.books!==null;if(k(()=>{p&&import("./part-AVLDLR4R.js").catch(()=>null)},[p]),a)return r`<${R} problem=${a} />`;if(!o)return n.failed?r`<${Q} is="wrong" sums=${n} signed=${null} isEmpty=${!0} power=${null} />`:z();let{is:d,months:f,month:v}=o,j=f.reduce((B,{grams:oe})=>oe>B?oe:B,0n),P=ve(j,l?.is==="wrong"?null:l),ee={story:o,most:j,scale:P},te=n.books?at(n.books):i&&mt(i);return r`<div>
    <div class="top">
      ${v?r`<${Ht} story=${o} month=${v} scale=${P} power=${l} />`:r`<${Ee} />`}
      <${Q} is=${d} sums=${n} signed=${i} isEmpty=${!v} power=${l} />
      ${v?c!==void 0&&r`<div>
            <${We} ...${ee} /><${Ae} ...${ee} />
          </div>`:r`<${je} />`}
      ${te&&r`<${ut} saved=${te} />`}
    </div>
    ${d!=="wrong"&&r`<div class="chapters">
      ${d!=="waiting"&&r`<${Ze} ways=${o.ways.map(([B])=>B)} power=${l} documents=${m} />`}
      <${st} story=${o} scale=${P} />
      <${nt} story=${o} scale=${P} />
    </div>`}
  </div>`}var w=e=>async()=>(await import("./part-AVLDLR4R.js"))[e],S=e=>async()=>(await import("./part-IJGSJOIA.js"))[e],dt=new Map([["",q]]),$t=new Map([["batches",w("batches")],["blocks",w("blocks")],["factors",w("factors")],["figures",w("figures")],["leaf",w("leaf")],["log",w("log")],["members",w("members")],["methodologies",w("methodologies")],["offers",w("offers")],["proposals",w("proposals")],["retirements",w("retirements")],["search",w("search")],["supply",w("supply")],["work",w("work")],["certificate",S("certificate")],["company",S("company")],["inventories",S("inventories")],["inventory",S("inventory")],["shop",S("shop")],["verifier",S("verifier")],["verify",S("verify")],["wall",S("wall")],["wallet",S("wallet")]]);var _t=["shop","verifier","wallet"];function Yt({root:e}){let[,t,o]=/^(.+?)\s*([（(].*)?$/.exec(x(e?.name,s("碳迹","Tanji")))??[];return r`<a class="brand" href=${h("")}>${t}${o&&r` <small>${o}</small>`}</a>`}function Kt({root:e,isOpen:t,toggle:o,redraw:n}){let a=()=>{ae(O()==="zh"?"en":"zh"),n()};return r`<header>
    <${Yt} root=${e} />
    <button class="plain" lang=${O()==="zh"?"en":"zh"} onClick=${a}>
      ${O()==="zh"?"English":"中文"}
    </button>
    <button id="open-menu" class="plain" aria-expanded=${t} aria-controls="menu" onClick=${o}>
      ${s("目录","Menu")}
    </button>
  </header>`}function X({route:e}){let t=dt.get(e.name),{value:o,problem:n}=E(`page ${e.name}`,async()=>{let m=$t.get(e.name);return t??(m?m():T(`pages/${e.name}`))});if(n)return r`<h1>${s("没有这个页面","There is no such page")}</h1>
    <${R} problem=${n} />`;let a=t??o;if(!a)return z();let i=[e.name,...e.rest].join("/");return r`<${J} key=${i}><${a} ...${e} /><//>`}function Gt({root:e,page:t}){return r`<footer>
    ${t!==""&&r`<${J}><${fe} /><//>`}
    ${!_t.includes(t)&&r`<${Qe} />`}
    <p>
      <small>
        ${s("打勾的内容由您的浏览器按各单位的签名核对过，其余是这个网站说的。","What has a tick was checked by your browser against the signatures of the organisations. The rest is what this site says.")}${" "}
        ${W?r`${s("节点","Node")} ${A()}`:r`<a href="pages/tanji.html">${s("把这些网页存为一个文件","Save these pages as one file")}</a>`}
        ${" · "}<a href="${A()}v1/openapi.json">API</a>${" · "}Tanji ${e?.version.replace(/~.*/,"")}
      </small>
    </p>
  </footer>`}function Jt(){let[e,t]=b(()=>N(location.hash));return k(()=>{let o=i=>i.split("?",1)[0]??"",n=o(location.hash),a=()=>{t(N(location.hash)),o(location.hash)!==n&&(n=o(location.hash),document.getElementById("page")?.focus({preventScroll:!0}),scrollTo(0,0))};return addEventListener("hashchange",a),()=>removeEventListener("hashchange",a)},[]),e}function Qt(){return k(()=>{document.documentElement.lang=O()},[]),r`<div class="frame">
    <${qe} />
    <${X} route=${N("#/verify")} />
  </div>`}function ft(){return A()?r`<${Ut} />`:r`<${Qt} />`}function Ut(){let e=Jt(),[,t]=b(0),[o,n]=b(!1),a=()=>t(d=>d+1),i=()=>{n(!1),document.getElementById("open-menu")?.focus()},{value:m}=E("root",()=>T("v1")),c=G(e.name),l=e.name==="wall",p=e.name==="";return k(()=>{document.documentElement.lang=O(),document.title=`${c}${c&&" · "}${x(m?.name,"Tanji")}`}),l?r`<${X} route=${e} />`:r`<div class="frame">
    <a class="skip" href="#page" onClick=${qt}>${s("跳到内容","Skip to the content")}</a>
    <${Kt} root=${m} isOpen=${o} toggle=${()=>n(!o)} redraw=${a} />
    ${o&&r`<${Ue} route=${e} redraw=${a} close=${i} />`}
    <main id="page" tabindex="-1">${!p&&r`<${$e} />`}<${X} route=${e} /></main>
    <${Gt} root=${m} page=${e.name} />
  </div>`}function qt(e){e.preventDefault(),document.getElementById("page")?.focus()}u();function ht(){location.protocol==="https:"&&setTimeout(()=>{navigator.serviceWorker?.register("pages/offline.js",{scope:"./"}).catch(()=>{})},8e3)}var Z=document.getElementById("app");Z&&(Z.textContent="",ne(r`<${ft} />`,Z));W||ht();
