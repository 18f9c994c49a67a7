import{A as $c,D as _r,H as yc,J as Vr,K as No,L as bc,M as Qn,N as wc,O as vc,P as kc,Q as xc,R as Sc,S as Tc,a as sc,b as ic,c as Un,d as Pr,e as ac,f as jr,g as Hn,h as ai,i as lc,j as vn,k as cc,l as kn,m as dc,n as Ar,o as mc,p as zn,q as uc,r as Mr,s as pc,t as Kn,u as fc,v as gc,w as Do,x as Jn,y as Ir,z as hc}from"./part-Y7PSBGS3.js";import{b as ut,c as Zn,d as eo}from"./part-JMJRLYET.js";import{a as Pc}from"./part-7CE2PPW2.js";import{d as Cc,e as Oc,g as xn,h as Vt,i as Dr,j as Nr,k as Er,l as Rc,m as H,n as Ae}from"./part-WT2W5BZS.js";import{a as $n,d as Ml,e as Il,f as _l}from"./part-T4ZK5KWP.js";import{a as Gn,b as Yn,c as Xn}from"./part-UIER7S5P.js";import{$ as vl,$a as yr,$b as Ql,A as $l,Aa as Fn,Ab as Je,Ac as wn,B as yl,Ba as Yt,Bb as en,Bc as Sr,Ca as Rl,Cc as Tr,D as Ke,Dc as Cr,E as q,Ea as Pl,Ec as Vo,F as ne,Fa as hn,Fc as Or,G as bl,Gb as Fl,H as Se,Hb as Bl,Hc as qn,I as Ct,Ib as ri,J as pr,Jb as Wl,Jc as oc,K as De,L as gt,La as $r,Lb as ql,M as c,Ma as jl,Mb as Ul,Mc as ii,N as S,Nb as tn,O as z,Ob as Hl,P as gn,Pa as Al,Q as Mo,Qa as Xt,Qb as zl,R as wl,Ra as Ne,Rb as Kl,Sa as Qt,Sb as mt,Sc as rc,T as He,Tb as bn,Tc as Rr,U as de,V as Jt,Va as Zt,Vb as Jl,W as fr,Wa as F,Wb as si,X as le,Xa as oe,Xb as Gl,Ya as Ot,Yb as Yl,Z as Gt,Zb as Ce,_b as Xl,aa as kl,ab as Vl,ac as Zl,b as rg,bb as se,bc as kr,c as sg,ca as xl,cb as dt,cc as ec,d as b,da as gr,db as Z,ea as Sl,eb as Bn,f as dr,fb as X,g as je,ga as ti,gb as Ze,h as at,hb as Dl,hc as be,i as pl,ic as nn,j as E,jb as yn,k as It,kb as ht,kc as tc,la as Tl,lb as Nl,lc as xr,m as mr,ma as Cl,mb as br,n as fl,nb as El,o as ue,oa as hr,p as Ao,pa as ni,pc as Wn,q as ze,qa as ct,qc as on,r as lt,sa as Te,t as o,ta as rt,tb as Rt,u as gl,ub as _o,v as hl,va as Qe,w as _,wa as _t,wb as wr,x as k,xa as oi,xc as nc,y as xe,ya as Ol,yb as vr,z as ur,za as Io,zb as Ll,zc as et}from"./part-XZ2LPZL5.js";var cd=rg((wi,vi)=>{b();((e,t)=>{typeof define=="function"&&define.amd?define([],t):typeof vi=="object"&&typeof wi<"u"?vi.exports=t():e.Papa=t()})(wi,function e(){var t=typeof self<"u"?self:typeof window<"u"?window:t!==void 0?t:{},n=!t.document&&!!t.postMessage,r=t.IS_PAPA_WORKER||!1,s={},i=0,a={};function l($){return $.charCodeAt(0)===65279?$.slice(1):$}function d($){this._handle=null,this._finished=!1,this._completed=!1,this._halted=!1,this._input=null,this._baseIndex=0,this._partialLine="",this._rowCount=0,this._start=0,this._nextChunk=null,this.isFirstChunk=!0,this._completeResults={data:[],errors:[],meta:{}},function(w){var x=M(w);x.chunkSize=parseInt(x.chunkSize),w.step||w.chunk||(x.chunkSize=null),this._handle=new h(x),(this._handle.streamer=this)._config=x}.call(this,$),this.parseChunk=function(w,x){var V=parseInt(this._config.skipFirstNLines)||0;if(this.isFirstChunk&&0<V){let L=this._config.newline;L||(O=this._config.quoteChar||'"',L=this._handle.guessLineEndings(w,O)),w=[...w.split(L).slice(V)].join(L)}this.isFirstChunk&&I(this._config.beforeFirstChunk)&&(O=this._config.beforeFirstChunk(w))!==void 0&&(w=O),this.isFirstChunk=!1,this._halted=!1;var V=this._partialLine+w,O=(this._partialLine="",this._handle.parse(V,this._baseIndex,!this._finished));if(!this._handle.paused()&&!this._handle.aborted()){if(w=O.meta.cursor,V=(this._finished||(this._partialLine=V.substring(w-this._baseIndex),this._baseIndex=w),O&&O.data&&(this._rowCount+=O.data.length),this._finished||this._config.preview&&this._rowCount>=this._config.preview),r)t.postMessage({results:O,workerId:a.WORKER_ID,finished:V});else if(I(this._config.chunk)&&!x){if(this._config.chunk(O,this._handle),this._handle.paused()||this._handle.aborted())return void(this._halted=!0);this._completeResults=O=void 0}return this._config.step||this._config.chunk||(this._completeResults.data=this._completeResults.data.concat(O.data),this._completeResults.errors=this._completeResults.errors.concat(O.errors),this._completeResults.meta=O.meta),this._completed||!V||!I(this._config.complete)||O&&O.meta.aborted||(this._config.complete(this._completeResults,this._input),this._completed=!0),V||O&&O.meta.paused||this._nextChunk(),O}this._halted=!0},this._sendError=function(w){I(this._config.error)?this._config.error(w):r&&this._config.error&&t.postMessage({workerId:a.WORKER_ID,error:w,finished:!1})}}function m($){var w;($=$||{}).chunkSize||($.chunkSize=a.RemoteChunkSize),d.call(this,$),this._nextChunk=n?function(){this._readChunk(),this._chunkLoaded()}:function(){this._readChunk()},this.stream=function(x){this._input=x,this._nextChunk()},this._readChunk=function(){if(this._finished)this._chunkLoaded();else{if(w=new XMLHttpRequest,this._config.withCredentials&&(w.withCredentials=this._config.withCredentials),n||(w.onload=D(this._chunkLoaded,this),w.onerror=D(this._chunkError,this)),w.ontimeout=D(this._chunkTimeout,this),w.open(this._config.downloadRequestBody?"POST":"GET",this._input,!n),this._config.downloadTimeout&&!n&&(w.timeout=this._config.downloadTimeout),this._config.downloadRequestHeaders){var x,V=this._config.downloadRequestHeaders;for(x in V)w.setRequestHeader(x,V[x])}var O;this._config.chunkSize&&(O=this._start+this._config.chunkSize-1,w.setRequestHeader("Range","bytes="+this._start+"-"+O));try{w.send(this._config.downloadRequestBody)}catch(L){this._chunkError(L.message)}n&&w.status===0&&this._chunkError()}},this._chunkLoaded=function(){w.readyState===4&&(w.status<200||400<=w.status?this._chunkError():(this._start+=this._config.chunkSize||w.responseText.length,this._finished=!this._config.chunkSize||this._start>=(x=>(x=x.getResponseHeader("Content-Range"))!==null?parseInt(x.substring(x.lastIndexOf("/")+1)):-1)(w),this.parseChunk(w.responseText)))},this._chunkError=function(x){x=w.statusText||x,this._sendError(new Error(x))},this._chunkTimeout=function(){this._chunkError("Request timed out after "+this._config.downloadTimeout+"ms")}}function u($){($=$||{}).chunkSize||($.chunkSize=a.LocalChunkSize),d.call(this,$);var w,x,V=typeof FileReader<"u";this.stream=function(O){this._input=O,x=O.slice||O.webkitSlice||O.mozSlice,V?((w=new FileReader).onload=D(this._chunkLoaded,this),w.onerror=D(this._chunkError,this)):w=new FileReaderSync,this._nextChunk()},this._nextChunk=function(){this._finished||this._config.preview&&!(this._rowCount<this._config.preview)||this._readChunk()},this._readChunk=function(){var O=this._input,L=(this._config.chunkSize&&(L=Math.min(this._start+this._config.chunkSize,this._input.size),O=x.call(O,this._start,L)),w.readAsText(O,this._config.encoding));V||this._chunkLoaded({target:{result:L}})},this._chunkLoaded=function(O){this._start+=this._config.chunkSize,this._finished=!this._config.chunkSize||this._start>=this._input.size,this.parseChunk(O.target.result)},this._chunkError=function(){this._sendError(w.error)}}function p($){var w;d.call(this,$=$||{}),this.stream=function(x){return w=x,this._nextChunk()},this._nextChunk=function(){var x,V;if(!this._finished)return x=this._config.chunkSize,w=x?(V=w.substring(0,x),w.substring(x)):(V=w,""),this._finished=!w,this.parseChunk(V)}}function f($){d.call(this,$=$||{});var w=[],x=!0,V=!1;this.pause=function(){d.prototype.pause.apply(this,arguments),this._input.pause()},this.resume=function(){d.prototype.resume.apply(this,arguments),this._input.resume()},this.stream=function(O){this._input=O,this._input.on("data",this._streamData),this._input.on("end",this._streamEnd),this._input.on("error",this._streamError)},this._checkIsFinished=function(){V&&w.length===1&&(this._finished=!0)},this._nextChunk=function(){this._checkIsFinished(),w.length?this.parseChunk(w.shift()):x=!0},this._streamData=D(function(O){try{w.push(typeof O=="string"?O:O.toString(this._config.encoding)),x&&(x=!1,this._checkIsFinished(),this.parseChunk(w.shift()))}catch(L){this._streamError(L)}},this),this._streamError=D(function(O){this._streamCleanUp(),this._sendError(O)},this),this._streamEnd=D(function(){this._streamCleanUp(),V=!0,this._streamData("")},this),this._streamCleanUp=D(function(){this._input.removeListener("data",this._streamData),this._input.removeListener("end",this._streamEnd),this._input.removeListener("error",this._streamError)},this)}function h($){var w,x,V,O,L=Math.pow(2,53),U=-L,we=/^\s*-?(\d+\.?|\.\d+|\d+\.\d+)([eE][-+]?\d+)?\s*$/,fe=/^((\d{4}-[01]\d-[0-3]\dT[0-2]\d:[0-5]\d:[0-5]\d\.\d+([+-][0-2]\d:[0-5]\d|Z))|(\d{4}-[01]\d-[0-3]\dT[0-2]\d:[0-5]\d:[0-5]\d([+-][0-2]\d:[0-5]\d|Z))|(\d{4}-[01]\d-[0-3]\dT[0-2]\d:[0-5]\d([+-][0-2]\d:[0-5]\d|Z)))$/,K=this,ge=0,B=0,j=!1,v=!1,A=[],N={data:[],errors:[],meta:{}};function ie(G){return $.skipEmptyLines==="greedy"?G.join("").trim()==="":G.length===1&&G[0].length===0}function ee(){if(N&&V&&(We("Delimiter","UndetectableDelimiter","Unable to auto-detect delimiting character; defaulted to '"+a.DefaultDelimiter+"'"),V=!1),$.skipEmptyLines&&(N.data=N.data.filter(function($e){return!ie($e)})),he()){let $e=function(qe){A.push(qe)};var Y=$e;if(N)if(Array.isArray(N.data[0])){for(var G=0;he()&&G<N.data.length;G++)N.data[G].forEach($e);N.data.splice(0,1)}else N.data.forEach($e)}function Q($e,qe){for(var ke=$.header?{}:[],te=0;te<$e.length;te++){var J=te,Ue=$e[te],Ue=((ae,ye)=>(Re=>($.dynamicTypingFunction&&$.dynamicTyping[Re]===void 0&&($.dynamicTyping[Re]=$.dynamicTypingFunction(Re)),($.dynamicTyping[Re]||$.dynamicTyping)===!0))(ae)?ye==="true"||ye==="TRUE"||ye!=="false"&&ye!=="FALSE"&&((Re=>{if(we.test(Re)&&(Re=parseFloat(Re),U<Re&&Re<L))return 1})(ye)?parseFloat(ye):fe.test(ye)?new Date(ye):ye===""?null:ye):ye)(J=$.header?te>=A.length?"__parsed_extra":A[te]:J,Ue=$.transform?$.transform(Ue,J):Ue);J==="__parsed_extra"?(ke[J]=ke[J]||[],ke[J].push(Ue)):ke[J]=Ue}return $.header&&(te>A.length?We("FieldMismatch","TooManyFields","Too many fields: expected "+A.length+" fields but parsed "+te,B+qe):te<A.length&&We("FieldMismatch","TooFewFields","Too few fields: expected "+A.length+" fields but parsed "+te,B+qe)),ke}var ve;N&&($.header||$.dynamicTyping||$.transform)&&(ve=1,!N.data.length||Array.isArray(N.data[0])?(N.data=N.data.map(Q),ve=N.data.length):N.data=Q(N.data,0),$.header&&N.meta&&(N.meta.fields=A),B+=ve)}function he(){return $.header&&A.length===0}function We(G,Q,ve,Y){G={type:G,code:Q,message:ve},Y!==void 0&&(G.row=Y),N.errors.push(G)}I($.step)&&(O=$.step,$.step=function(G){N=G,he()?ee():(ee(),N.data.length!==0&&(ge+=G.data.length,$.preview&&ge>$.preview?x.abort():(N.data=N.data[0],O(N,K))))}),this.parse=function(G,Q,ve){var Y=$.quoteChar||'"',Y=($.newline||($.newline=this.guessLineEndings(G,Y)),V=!1,$.delimiter?I($.delimiter)&&($.delimiter=$.delimiter(G),N.meta.delimiter=$.delimiter):((Y=(($e,qe,ke,te,J)=>{var Ue,ae,ye,Re;J=J||[",","	","|",";",a.RECORD_SEP,a.UNIT_SEP];for(var En=0;En<J.length;En++){for(var xt,Po=J[En],Ve=0,St=0,Pe=0,Xe=(ye=void 0,new y({comments:te,delimiter:Po,newline:qe,preview:10}).parse($e)),Mt=0;Mt<Xe.data.length;Mt++)ke&&ie(Xe.data[Mt])?Pe++:(xt=Xe.data[Mt].length,St+=xt,ye===void 0?ye=xt:0<xt&&(Ve+=Math.abs(xt-ye),ye=xt));0<Xe.data.length&&(St/=Xe.data.length-Pe),1.99<St&&(ae===void 0||Ve<ae||Ve===ae&&Re<St)&&(ae=Ve,Ue=Po,Re=St)}return{successful:!!($.delimiter=Ue),bestDelimiter:Ue}})(G,$.newline,$.skipEmptyLines,$.comments,$.delimitersToGuess)).successful?$.delimiter=Y.bestDelimiter:(V=!0,$.delimiter=a.DefaultDelimiter),N.meta.delimiter=$.delimiter),M($));return Y.header=he(),$.preview&&$.header&&Y.preview++,w=G,x=new y(Y),N=x.parse(w,Q,ve),ee(),j?{meta:{paused:!0}}:N||{meta:{paused:!1}}},this.paused=function(){return j},this.pause=function(){j=!0,x.abort(),w=I($.chunk)?"":w.substring(x.getCharIndex())},this.resume=function(){K.streamer._halted?(j=!1,K.streamer.parseChunk(w,!0)):setTimeout(K.resume,3)},this.aborted=function(){return v},this.abort=function(){v=!0,x.abort(),N.meta.aborted=!0,I($.complete)&&$.complete(N),w=""},this.guessLineEndings=function($e,Y){$e=$e.substring(0,1048576);var Y=new RegExp(g(Y)+"([^]*?)"+g(Y),"gm"),ve=($e=$e.replace(Y,"")).split("\r"),Y=$e.split(`
`),$e=1<Y.length&&Y[0].length<ve[0].length;if(ve.length===1||$e)return`
`;for(var qe=0,ke=0;ke<ve.length;ke++)ve[ke][0]===`
`&&qe++;return qe>=ve.length/2?`\r
`:"\r"}}function g($){return $.replace(/[.*+?^${}()|[\]\\]/g,"\\$&")}function y($){var w=($=$||{}).delimiter,x=$.newline,V=$.comments,O=$.step,L=$.preview,U=$.fastMode,we=null,fe=!1,K=$.quoteChar==null?'"':$.quoteChar,ge=K;if($.escapeChar!==void 0&&(ge=$.escapeChar),(typeof w!="string"||w===""||-1<a.BAD_DELIMITERS.indexOf(w))&&(w=","),V===w)throw new Error("Comment character same as delimiter");V===!0?V="#":(typeof V!="string"||-1<a.BAD_DELIMITERS.indexOf(V))&&(V=!1),x!==`
`&&x!=="\r"&&x!==`\r
`&&(x=`
`);var B=0,j=!1;this.parse=function(v,A,N){if(typeof v!="string")throw new Error("Input must be a string");var ie=v.length,ee=w.length,he=x.length,We=V.length,G=I(O),Q=[],ve=[],Y=[],$e=B=0;if(!v)return Ve();if(U||U!==!1&&v.indexOf(K)===-1){for(var qe=v.split(x),ke=0;ke<qe.length;ke++){if(Y=qe[ke],B+=Y.length,ke!==qe.length-1)B+=x.length;else if(N)return Ve();if(!V||Y.substring(0,We)!==V){if(G){if(Q=[],Re(Y.split(w)),St(),j)return Ve()}else Re(Y.split(w));if(L&&L<=ke)return Q=Q.slice(0,L),Ve(!0)}}return Ve()}for(var te=v.indexOf(w,B),J=v.indexOf(x,B),Ue=new RegExp(g(ge)+g(K),"g"),ae=v.indexOf(K,B);;)if(v[B]===K)for(ae=B,B++;;){if((ae=v.indexOf(K,ae+1))===-1)return N||ve.push({type:"Quotes",code:"MissingQuotes",message:"Quoted field unterminated",row:Q.length,index:B}),xt();if(ae===ie-1)return xt(v.substring(B,ae).replace(Ue,K));if(K===ge&&v[ae+1]===ge)ae++;else if(K===ge||ae===0||v[ae-1]!==ge){te!==-1&&te<ae+1&&(te=v.indexOf(w,ae+1));var ye=En((J=J!==-1&&J<ae+1?v.indexOf(x,ae+1):J)===-1?te:Math.min(te,J));if(v.substr(ae+1+ye,ee)===w){Y.push(v.substring(B,ae).replace(Ue,K)),v[B=ae+1+ye+ee]!==K&&(ae=v.indexOf(K,B)),te!==-1&&te<B&&(te=v.indexOf(w,B)),J!==-1&&J<B&&(J=v.indexOf(x,B));break}if(ye=En(J),v.substring(ae+1+ye,ae+1+ye+he)===x){if(Y.push(v.substring(B,ae).replace(Ue,K)),Po(ae+1+ye+he),te!==-1&&te<B&&(te=v.indexOf(w,B)),ae=v.indexOf(K,B),G&&(St(),j))return Ve();if(L&&Q.length>=L)return Ve(!0);break}ve.push({type:"Quotes",code:"InvalidQuotes",message:"Trailing quote on quoted field is malformed",row:Q.length,index:B}),ae++}}else if(V&&Y.length===0&&v.substring(B,B+We)===V){if(J===-1)return Ve();B=J+he,J=v.indexOf(x,B),te!==-1&&te<B&&(te=v.indexOf(w,B))}else if(te!==-1&&(te<J||J===-1))Y.push(v.substring(B,te)),B=te+ee,te=v.indexOf(w,B);else{if(J===-1)break;if(Y.push(v.substring(B,J)),Po(J+he),G&&(St(),j))return Ve();if(L&&Q.length>=L)return Ve(!0)}return xt();function Re(Pe){Q.push(Pe),$e=B}function En(Pe){var Xe=0;return Xe=Pe!==-1&&(Pe=v.substring(ae+1,Pe))&&Pe.trimStart()===""?Pe.length:Xe}function xt(Pe){return N||(Pe===void 0&&(Pe=v.substring(B)),Y.push(Pe),B=ie,Re(Y),G&&St()),Ve()}function Po(Pe){B=Pe,Re(Y),Y=[],J=v.indexOf(x,B)}function Ve(Pe){if($.header&&!A&&Q.length&&!fe){var Xe=Q[0],Mt=Object.create(null),Zs=new Set(Xe);let ul=!1;for(let Ln=0;Ln<Xe.length;Ln++){let Tt=l(Xe[Ln]);if(Mt[Tt=I($.transformHeader)?$.transformHeader(Tt,Ln):Tt]){let jo,ei=Mt[Tt];for(;jo=Tt+"_"+ei,ei++,Zs.has(jo););Zs.add(jo),Xe[Ln]=jo,Mt[Tt]=ei,ul=!0,(we=we===null?{}:we)[jo]=Tt}else Mt[Tt]=1,Xe[Ln]=Tt;Zs.add(Tt)}ul&&console.warn("Duplicate headers found and renamed."),fe=!0}return{data:Q,errors:ve,meta:{delimiter:w,linebreak:x,aborted:j,truncated:!!Pe,cursor:$e+(A||0),renamedHeaders:we}}}function St(){O(Ve()),Q=[],ve=[]}},this.abort=function(){j=!0},this.getCharIndex=function(){return B}}function C($){var w=$.data,x=s[w.workerId],V=!1;if(w.error)x.userError(w.error,w.file);else if(w.results&&w.results.data){var O={abort:function(){V=!0,T(w.workerId,{data:[],errors:[],meta:{aborted:!0}})},pause:R,resume:R};if(I(x.userStep)){for(var L=0;L<w.results.data.length&&(x.userStep({data:w.results.data[L],errors:w.results.errors,meta:w.results.meta},O),!V);L++);delete w.results}else I(x.userChunk)&&(x.userChunk(w.results,O,w.file),delete w.results)}w.finished&&!V&&T(w.workerId,w.results)}function T($,w){var x=s[$];I(x.userComplete)&&x.userComplete(w),x.terminate(),delete s[$]}function R(){throw new Error("Not implemented.")}function M($){if(typeof $!="object"||$===null)return $;var w,x=Array.isArray($)?[]:{};for(w in $)x[w]=M($[w]);return x}function D($,w){return function(){$.apply(w,arguments)}}function I($){return typeof $=="function"}return a.parse=function($,w){var x=(w=w||{}).dynamicTyping||!1;if(I(x)&&(w.dynamicTypingFunction=x,x={}),w.dynamicTyping=x,w.transform=!!I(w.transform)&&w.transform,w.downloadTimeout!==void 0){var x=parseInt(w.downloadTimeout);if(isNaN(x))throw new Error("Config downloadTimeout value ("+w.downloadTimeout+") not parsable by parseInt(val).");w.downloadTimeout=x}if(!w.worker||!a.WORKERS_SUPPORTED)return x=null,a.NODE_STREAM_INPUT,typeof $=="string"?($=l($),x=new(w.download?m:p)(w)):$.readable===!0&&I($.read)&&I($.on)?x=new f(w):(t.File&&$ instanceof File||$ instanceof Object)&&(x=new u(w)),x.stream($);(x=(()=>{var V;return!!a.WORKERS_SUPPORTED&&(V=(()=>{var O=t.URL||t.webkitURL||null,L=e.toString();return a.BLOB_URL||(a.BLOB_URL=O.createObjectURL(new Blob(["var global = (function() { if (typeof self !== 'undefined') { return self; } if (typeof window !== 'undefined') { return window; } if (typeof global !== 'undefined') { return global; } return {}; })(); global.IS_PAPA_WORKER=true; ","(",L,")();"],{type:"text/javascript"})))})(),(V=new t.Worker(V)).onmessage=C,V.id=i++,s[V.id]=V)})()).userStep=w.step,x.userChunk=w.chunk,x.userComplete=w.complete,x.userError=w.error,w.step=I(w.step),w.chunk=I(w.chunk),w.complete=I(w.complete),w.error=I(w.error),delete w.worker,x.postMessage({input:$,config:w,workerId:x.id})},a.unparse=function($,w){var x=!1,V=!0,O=",",L=`\r
`,U='"',we=U+U,fe=!1,K=null,ge=!1,B=((()=>{if(typeof w=="object"){if(typeof w.delimiter!="string"||a.BAD_DELIMITERS.filter(function(A){return w.delimiter.indexOf(A)!==-1}).length||(O=w.delimiter),typeof w.quotes!="boolean"&&typeof w.quotes!="function"&&!Array.isArray(w.quotes)||(x=w.quotes),typeof w.skipEmptyLines!="boolean"&&typeof w.skipEmptyLines!="string"||(fe=w.skipEmptyLines),typeof w.newline=="string"&&(L=w.newline),typeof w.quoteChar=="string"&&(U=w.quoteChar,we=U+U),typeof w.header=="boolean"&&(V=w.header),Array.isArray(w.columns)){if(w.columns.length===0)throw new Error("Option columns is empty");K=w.columns}w.escapeChar!==void 0&&(we=w.escapeChar+U),w.escapeFormulae instanceof RegExp?ge=w.escapeFormulae:typeof w.escapeFormulae=="boolean"&&w.escapeFormulae&&(ge=/^[=+\-@\t\r].*$/)}})(),new RegExp(g(U),"g"));if(typeof $=="string"&&($=JSON.parse($)),Array.isArray($)){if(!$.length)return j(K,$,fe);if(Array.isArray($[0]))return j(null,$,fe);if(typeof $[0]=="object")return j(K||Object.keys($[0]),$,fe)}else if(typeof $=="object")return typeof $.data=="string"&&($.data=JSON.parse($.data)),Array.isArray($.data)&&($.fields||($.fields=$.meta&&$.meta.fields||K),$.fields||($.fields=Array.isArray($.data[0])?$.fields:typeof $.data[0]=="object"?Object.keys($.data[0]):[]),Array.isArray($.data[0])||typeof $.data[0]=="object"||($.data=[$.data])),j($.fields||[],$.data||[],fe);throw new Error("Unable to serialize unrecognized input");function j(A,N,ie){var ee="",he=(typeof A=="string"&&(A=JSON.parse(A)),typeof N=="string"&&(N=JSON.parse(N)),Array.isArray(A)&&0<A.length),We=!Array.isArray(N[0]);if(he&&V){for(var G=0;G<A.length;G++)0<G&&(ee+=O),ee+=v(A[G],G);0<N.length&&(ee+=L)}for(var Q=0;Q<N.length;Q++){var ve=(he?A:N[Q]).length,Y=!1,$e=he?Object.keys(N[Q]).length===0:N[Q].length===0;if(ie&&!he&&(Y=ie==="greedy"?N[Q].join("").trim()==="":N[Q].length===1&&(N[Q][0]==null||N[Q][0].length===0)),ie==="greedy"&&he){for(var qe=[],ke=0;ke<ve;ke++){var te=We?A[ke]:ke;qe.push(N[Q][te])}Y=qe.join("").trim()===""}if(!Y){for(var J=0;J<ve;J++){0<J&&!$e&&(ee+=O);var Ue=he&&We?A[J]:J;ee+=v(N[Q][Ue],J)}Q<N.length-1&&(!ie||0<ve&&!$e)&&(ee+=L)}}return ee}function v(A,N){var ie,ee,he;return A==null?"":A.constructor===Date?isNaN(A.getTime())?"":A.toISOString():(he=!1,ie=A.toString(),ge&&typeof A!="number"&&typeof A!="bigint"&&typeof A!="boolean"&&ge.test(ie)&&(A=ie="'"+ie,he=!0),ee=ie.replace(B,we),(he=he||x===!0||typeof x=="function"&&x(A,N)||Array.isArray(x)&&x[N]||((We,G)=>{for(var Q=0;Q<G.length;Q++)if(-1<We.indexOf(G[Q]))return!0;return!1})(ee,a.BAD_DELIMITERS)||-1<ee.indexOf(O)||-1<ie.indexOf(U)||ee.charAt(0)===" "||ee.charAt(ee.length-1)===" ")?U+ee+U:ee)}},a.RECORD_SEP="",a.UNIT_SEP="",a.BYTE_ORDER_MARK="\uFEFF",a.BAD_DELIMITERS=["\r",`
`,'"',a.BYTE_ORDER_MARK],a.WORKERS_SUPPORTED=!n&&!!t.Worker,a.NODE_STREAM_INPUT=1,a.LocalChunkSize=10485760,a.RemoteChunkSize=5242880,a.DefaultDelimiter=",",a.Parser=y,a.ParserHandle=h,a.NetworkStreamer=m,a.FileStreamer=u,a.StringStreamer=p,a.ReadableStreamStreamer=f,r&&(t.onmessage=function($){$=$.data,a.WORKER_ID===void 0&&$&&(a.WORKER_ID=$.workerId),typeof $.input=="string"?t.postMessage({workerId:a.WORKER_ID,results:a.parse($.input,$.config),finished:!0}):(t.File&&$.input instanceof File||$.input instanceof Object)&&($=a.parse($.input,$.config))&&t.postMessage({workerId:a.WORKER_ID,results:$,finished:!0})}),(m.prototype=Object.create(d.prototype)).constructor=m,(u.prototype=Object.create(d.prototype)).constructor=u,(p.prototype=Object.create(p.prototype)).constructor=p,(f.prototype=Object.create(d.prototype)).constructor=f,a})});b();b();var ig=30,Lr=e=>hc(e,"tonnes")??"0",jc=e=>`${Ir(Lr(e))} ${o("吨","t")}`,Ac=e=>e.split(":").map((t,n,r)=>r.slice(0,n+1).join(":"));function Mc(e,t){let n=new Map;for(let r of e)for(let s of t(r.subject))n.has(s)||n.set(s,[]),n.get(s)?.push(r);return n}function ag(e,t,n){let[r,s]=[Mc(e,Ac),Mc(e,a=>[a])],i=[];for(let a of t){let l=Ac(a.subject).slice(0,-1).flatMap(d=>s.get(d)??[]);for(let d of[...r.get(a.subject)??[],...l])if(d.owner!==a.owner&&i.push([d,a])>n)return i}return i}var Ic=async e=>(await Mr({kind:e,state:"valid"})).filter(t=>Number(Lr(t))>0);function _c(){let e=be(),[t,n]=S(ig),{value:r,check:s,problem:i}=F("board",()=>Promise.all([Ic("offered"),Ic("wanted")]));if(!r)return Ze({check:s,problem:i});let[a,l]=r,d=ag(a,l,t),m=({owner:g})=>_(e.get(g),g),u=(g,y)=>c`<p>${g}<a href=${E("declarations",y.id)}>${m(y)}</a> <small><bdi>${y.note}</bdi></small></p>`,p=([g,y])=>c`<li class="card" data-pair>
    <b>${jc(Number(Lr(g))<Number(Lr(y))?g:y)}</b>${" "}
    <code>${g.subject.length>y.subject.length?g.subject:y.subject}</code>
    ${u(o("供方：","Seller: "),g)}${u(o("需方：","Buyer: "),y)}
  </li>`,f=g=>c`<${Vo}
    link=${E("declarations",g.id)}
    title=${m(g)}
    amount=${jc(g)}
    below=${c`<bdi>${g.subject}</bdi> · <bdi>${g.note}</bdi> · ${Jn(g)}`}
  />`,h=(g,y,C)=>c`<section><h2>${g}</h2>${C.length?c`<ol class=${y}>${C}</ol>`:c`<${Or} />`}</section>`;return c`<article class="declared">
    <h1>${o("供需信息","Notice board")}</h1>
    <p class="soft">
      ${o("成员单位在此发布减排量的供给和需求，自行联系洽谈后办理转让。本页不提供报价和交易，也不核实持有量。","Members post the credits that they offer or want, agree directly, and then transfer. This page has no prices or trading, and does not check holdings.")}
    </p>
    <p class="below">
      <a class="button" href=${E("declarations","new","offered")}>${o("发布供给","Offer credits")}</a>
      <a class="button" href=${E("declarations","new","wanted")}>${o("发布需求","Request credits")}</a>
    </p>
    ${h(o("供需匹配","Matches"),"grid",d.slice(0,t).map(p))}
    <div class="columns">
      ${h(o("供给","Offered"),"entries",a.slice(0,t).map(f))}
      ${h(o("需求","Wanted"),"entries",l.slice(0,t).map(f))}
    </div>
    ${[d,a,l].some(({length:g})=>g>t)&&c`<button class="quiet" onClick=${()=>n(t*2)}>${o("更多","More")}</button>`}
  </article>`}b();b();var Vc="#/verify/",li=(e,t)=>`${t}${Vc}${e.trim()}`,lg=2953;function Fr(e,t){let n=t?li(e,t):e;return n.length>lg?e:n}function to(e){let[,t]=e.split(Vc,2);if(!t)return e;try{return decodeURIComponent(t)}catch{return t}}var Br=e=>bc(to(e)),cg=e=>/^(localhost|127(\.\d+){3}|\[::1\])$/.test(new URL(e).hostname);function no(e,t){let n=/^(https?:\/\/.+?)\/v1\//.exec(e)?.[1];return n?`${n}/`:/^https?:/.test(t)&&!cg(t)?t:null}async function dg(e,t,n){let{policy:r}=await Zt(),s=`v1/retirements/${encodeURIComponent(e)}/certificate`,[i,{verify:a}]=await Promise.all([Jt(s,"text/plain"),le(s)]),l=(await i.text()).trim(),d=l;try{t&&(d=wc(l,t,n))}catch{Ne("figure","the name needs its salt of 32 hexadecimal digits")}let m=await Xt(u=>Qn(d,r,u));return Qt(m),m.leaf?.id!==e&&Ne("leaf","the certificate is for another retirement"),{text:d,verdict:m,pages:no(a,de())}}function mg({id:e,salt:t}){let n=r=>{r.preventDefault();let s=new FormData(r.currentTarget),i=new URLSearchParams({name:`${s.get("name")}`,salt:`${s.get("salt")}`});location.hash=`${E("certificate",e)}?${i}`};return c`<details class="opens noprint">
    <summary>${o("在证书上显示姓名","Show a name on the certificate")}</summary>
    <form class="filters" onSubmit=${n}>
      <label>${o("姓名","Name")} <input name="name" required maxlength="80" /></label>
      <label>${o("盐值","Salt")} <input name="salt" required pattern="[0-9a-f]{32}" value=${t} /></label>
      <button>${o("显示","Show")}</button>
    </form>
    <p class="soft">
      ${o("姓名仅显示在证书上，不写入账本。姓名和盐值见持有人保存的证书文件，不会发送给节点。","The name appears only on the certificate, and is not written to the ledger. Name and salt are in the holder's certificate file, and are not sent to the node.")}
    </p>
  </details>`}var ug=({text:e,verdict:t,pages:n})=>c`<figure>
    <${ut} text=${n?li(e,n):e} title=${o("证书的二维码","QR code of the certificate")} />
    <figcaption>
      ${n?c`<p lang="zh">手机扫码即可验真，也可在 <b>${n}</b> 的“证书验真”页面扫码。</p>
            <p lang="en">Scan it with any phone to see whether this certificate is genuine, or scan it on the page “Verify a certificate” of <b>${n}</b>.</p>`:c`<p lang="zh">在任一记账单位网站的“证书验真”页面扫码，离线也可验证。</p>
            <p lang="en">Scan this code on the page “Verify a certificate” of any member. It works without a network.</p>`}
      <p><code>${t.receipts[0]?.checkpoint?.origin} ${t.index}</code></p>
    </figcaption>
  </figure>`,pg=()=>c`<p class="note noprint">
    ${o("这个网页只有本机能打开，所以二维码里没有网址。运营方设置 ","Only this machine can open these pages, so the code has no address. Once the operator has set ")}
    <code>api.public_url</code>
    ${o(" 以后，普通手机扫码就能打开。",", any phone that scans it opens the page that checks it.")}
  </p>`;function Dc({rest:[e=""],query:t}){let n=nn(),r=Yn(),s=e.toLowerCase(),[i,a]=[t.get("name")??"",t.get("salt")??""],{value:l,check:d,problem:m}=F(`print ${s} ${i} ${a}`,()=>dg(s,i,a));if(!l&&!d&&!m)return X();let u=l&&Vr(l.verdict);return c`<article>
    ${d&&c`<${dt} check=${d} />`}
    ${m&&c`<${Z} problem=${m} />`}
    ${u&&c`<${No} of=${u} names=${n} isSynthetic=${r} onPaper><${ug} ...${l} /><//>`}
    ${l&&c`<p class="below"><button onClick=${()=>print()}>${o("打印","Print")}</button></p>`}
    ${l&&!l.pages&&c`<${pg} />`}
    <${mg} id=${s} salt=${a} />
  </article>`}b();b();b();b();var ci={usual_sources:1,note:"What places and events usually emit, with published factors in micrograms for a unit, rounded up. A source without a factor has none that could be checked: whoever uses it names one",sources:[{source:"cn-fuels",title:{zh:"GB/T 2589-2008 热值，《省级温室气体清单编制指南（试行）》含碳量和氧化率",en:"Heat values of GB/T 2589-2008, carbon content and oxidation of China's guide for provincial inventories"}},{source:"uk-2023",title:{zh:"英国政府企业报告温室气体折算因子 2023",en:"UK Government GHG Conversion Factors for Company Reporting 2023"},licence:"Open Government Licence v3.0"}],rows:[{row:"power",source:"power",what:{zh:"外购电",en:"Power from the grid"},unit:"Wh",factor:null,from:null},{row:"gas",source:"fuel",what:{zh:"天然气",en:"Natural gas"},unit:"L",factor:"2162200",from:"cn-fuels"},{row:"lpg",source:"fuel",what:{zh:"液化石油气",en:"Liquefied petroleum gas"},unit:"g",factor:"3101300",from:"cn-fuels"},{row:"petrol",source:"fuel",what:{zh:"汽油",en:"Petrol"},unit:"mL",factor:"2345030",from:"uk-2023"},{row:"diesel",source:"fuel",what:{zh:"柴油",en:"Diesel"},unit:"mL",factor:"2659370",from:"uk-2023"},{row:"heat",source:"heat",what:{zh:"外购热力",en:"District heat"},unit:"kJ",factor:null,from:null},{row:"flight",source:"travel",what:{zh:"国内航班（人公里）",en:"Domestic flights (passenger-km)"},unit:"passenger-m",factor:"175800",from:"uk-2023"},{row:"rail",source:"travel",what:{zh:"火车（人公里）",en:"Trains (passenger-km)"},unit:"passenger-m",factor:"35460",from:"uk-2023"},{row:"coach",source:"travel",what:{zh:"大巴（人公里）",en:"Coaches (passenger-km)"},unit:"passenger-m",factor:"27180",from:"uk-2023"},{row:"hired-coach",source:"travel",what:{zh:"包车（车公里）",en:"Hired coaches (km driven)"},unit:"vehicle-m",factor:null,from:null},{row:"car",source:"travel",what:{zh:"小汽车（车公里）",en:"Cars (km driven)"},unit:"vehicle-m",factor:"166640",from:"uk-2023"},{row:"hotel",source:"stay",what:{zh:"酒店住宿",en:"Hotel rooms in China"},unit:"room-night",factor:"53500000000",from:"uk-2023"},{row:"clothes",source:"goods",what:{zh:"服装",en:"Clothes"},unit:"g",factor:"22310000",from:"uk-2023"},{row:"paper",source:"goods",what:{zh:"纸张",en:"Paper"},unit:"g",factor:"910479",from:"uk-2023"},{row:"landfill",source:"waste",what:{zh:"垃圾填埋",en:"Waste to landfill"},unit:"g",factor:"520335",from:"uk-2023"},{row:"burnt",source:"waste",what:{zh:"垃圾焚烧（只算收运）",en:"Burnt waste (collection only)"},unit:"g",factor:"21281",from:"uk-2023"}]};b();function Me(e){let t={Wh:{name:o("度","kWh"),digits:3},L:{name:o("立方米","m³"),digits:3},mL:{name:o("升","L"),digits:3},g:{name:o("千克","kg"),digits:3},m:{name:o("公里","km"),digits:3},"passenger-m":{name:o("人公里","passenger-km"),digits:3},"vehicle-m":{name:o("车公里","km driven"),one:o("车公里","km driven"),digits:3},kJ:{name:o("吉焦","GJ"),digits:6},"room-night":{name:o("间夜","room nights"),one:o("间夜","room night"),digits:0},piece:{name:o("个","pieces"),one:o("个","piece"),digits:0}};return Object.hasOwn(t,e)?t[e]:{name:e,digits:0}}var di=["Wh","L","mL","g","m","passenger-m","vehicle-m","kJ","room-night","piece"],Nc=9;function Wr(e,t){let{name:n,digits:r}=Me(t);return`${xe(e,r,r)} ${n}`}var Dt=(e,t)=>xe(e,t,t).replace(/,/g,"").replace("−","-"),Sn=(e,t)=>Dt(e,Nc-Me(t).digits);function Ec(e,t){let{name:n,one:r=n}=Me(t);return`${Sn(e,t)} kg/${r}`}function oo(e,t){let n=e.normalize("NFKC").replace("。",".").trim().replace(/(?<=[1-9]\d*(?:,\d{3})*),(?=\d{3}(?!\d))/g,""),[,r="",s=""]=/^(\d*)(?:\.(\d*))?$/.exec(n)??[],i=s.replace(/0+$/,"");if(!r&&!s)return null;let a=BigInt((r||"0")+i.padEnd(t,"0"));return i.length<=t&&a<10n**18n?`${a}`:null}var mi=(e,t)=>oo(e,Me(t).digits),ro=(e,t)=>oo(e,Nc-Me(t).digits);var Nt=ci.rows,Lc=new Map(ci.sources.map(({source:e,title:t})=>[e,t])),gg=(e,t)=>t.filter(({quantity:n,unit:r})=>n==="grid.electricity"&&r==="ug/Wh").map(({row:n,value:r,year:s,where:i,published:a})=>({from:`${e}/${n}`,factor:r,year:s??0,region:i.region??"",published:a}));async function Fc(){let{data:e}=await le("v1/factors?limit=500"),t=new Map;for(let{ref:r}of e){let[s="",i=""]=r.split("@");Number(i)>(t.get(s)?.[0]??0)&&t.set(s,[Number(i),r])}return(await Promise.all([...t.values()].map(([,r])=>le(`v1/factors/${encodeURIComponent(r)}`)))).flatMap(({set:r,rows:s})=>gg(r,s))}function Bc(e,t){let n=e.filter(({region:r})=>r==="cn").sort((r,s)=>s.year-r.year);return n.find(({year:r})=>r<=Number(t.slice(0,4)))??n.at(-1)??null}function Wc(e,t,n=""){let r=Nt.find(m=>m.row===e)??Nt[0],{source:s,what:i,unit:a}=r,l=r.factor??(s==="power"?t?.factor:null),d=r.from?_(Lc.get(r.from)):s==="power"?t?.from??"":"";return{source:s,what:_(i),unit:a,amount:n,factor:l?Sn(l,a):"",from:d}}var so=e=>/^[a-z][a-z0-9-]*@\d+\//.test(e),qc=e=>so(e)||[...Lc.values()].some(({zh:t,en:n})=>e===t||e===n);function Uc({unit:e,factor:t,from:n},r){let s=ro(r,e)===ro(t,e);return qc(n)&&!s?{factor:r,from:""}:{factor:r}}var Hc=({unit:e,from:t},n)=>qc(t)&&n!==e?{unit:n,factor:"",from:""}:{unit:n};function hg({from:e}){let[t="",n=""]=e.split("/"),{value:r}=oe(`v1/factors/${encodeURIComponent(t)}`),s=r?.rows.find(({row:a})=>a===n)?.source,i=r?.sources.find(a=>a.source===s)?.title;return c`<a href=${E("factors",t)} title=${e}>${i?br(i):e}</a>`}var zc=({from:e})=>so(e)?c`<${hg} from=${e} />`:c`<bdi>${e}</bdi>`;b();var Kc=1000000n,$t=({amount:e,factor:t})=>(BigInt(e)*BigInt(t)+Kc-1n)/Kc;function io(e){return[...new Set(e.map(({source:n})=>n))].map(n=>{let r=e.filter(s=>s.source===n);return{source:n,lines:r,grams:q(r.map($t))}}).sort((n,r)=>n.grams===r.grams?0:n.grams>r.grams?-1:1)}function Jc(e,t){let n=10n**BigInt(t-2),[r="",s=""]=xe((BigInt(e)+n/2n)/n,2,2).split(".");return`${r}.${s.padEnd(2,"0")}`}var pi=e=>Jc(e,6),[Gc,ui,Yc]=[1000n,10000n,1000000n];function Eo(e,t=e){let n=BigInt(e);return BigInt(t)>=Yc&&(n===0n||n>=ui)?[pi(e),o("吨","t")]:n<Gc?[`${n}`,o("克","g")]:[Jc(e,3),o("公斤","kg")]}var pe=(e,t)=>Eo(e,t).join(" ");function qr(e){let t=q(e),[n,r]=t>=Yc?[ui,ui]:[10n,Gc],s=$l(e,n);return e.map((i,a)=>pe(BigInt(i)<r?i:s[a]??i,t))}var Xc=(e,t)=>BigInt(t)>0n?Number(BigInt(e)*100n/BigInt(t)):100;b();var Tn=e=>({fuel:o("燃料","Fuel"),power:o("用电","Electricity"),heat:o("供热","Heat"),travel:o("交通","Travel"),stay:o("住宿餐饮","Lodging and meals"),goods:o("物料","Goods"),waste:o("废弃物","Waste")})[e],rn=e=>!/^[0-9a-f]{32}$/.test(e),Ur=e=>({place:o("场所","Venue"),event:o("活动","Event"),company:o("企业","Company")})[e],Qc=e=>new Intl.DateTimeFormat(lt()==="zh"?"zh-CN":"en-GB",{...e,timeZone:"UTC"}),Et=e=>Qc({dateStyle:"long"}).format(Date.parse(e));function $g(e,t){let[n,r]=[Et(e),Et(t)],s=e.slice(0,7)===t.slice(0,7)?/^.*月/:e.slice(0,4)===t.slice(0,4)?/^.*年/:/^/;return e===t?n:`${n}至${r.replace(s,"")}`}function Lt(e,t){let n=e.slice(0,4);return e===`${n}-01-01`&&t===`${n}-12-31`?o(`${n} 年`,n):lt()==="zh"?$g(e,t):Qc({dateStyle:"long"}).formatRange(Date.parse(e),Date.parse(t))}var Hr=(e,t)=>{if(!e)return o("自行声明，未经核查","Self-declared, not verified");let n=_(t?.get(e),e);return o(`由${n}核查`,`Verified by ${n}`)},Zc=({green:e,outside:t="0",retired:n})=>BigInt(e)+BigInt(t)+BigInt(n),yg=e=>Xc(Zc(e),e.emitted);function Lo(e){let t=yg(e);return t===0&&Zc(e)>0n?o("已抵消不到 1%","less than 1 % offset"):o(`已抵消 ${t}%`,`${t} % offset`)}var fi=(e,t)=>ue(t).slice(0,10)>e;function zr(e){let{state:t,due:n}=e;if(t==="neutral")return o("已全部抵消，实现碳中和","Fully offset: carbon neutral");let r=Lo(e);return t==="replaced"?o("已被更正后的清单取代","Replaced by a corrected inventory"):fi(n,Date.now())?o(`${r}，已逾期：应于${Et(n)}前完成`,`${r}, late: it was due by ${Et(n)}`):o(`${r}，应于${Et(n)}前完成`,`${r}, due by ${Et(n)}`)}var gi=(e,t)=>{if(!t)return"";let n=pe((e+BigInt(t)/2n)/BigInt(t));return o(`人均 ${n}`,`${n} per person`)},Cn=({title:e,from:t,to:n,lines:r,people:s})=>{let i=q(r.map($t)),[a,l,d]=[Lt(t,n),pe(i),gi(i,s)];return[o(`${e}，${a}：排放 ${l}${d&&`，${d}`}。`,`${e}, ${a}: ${l} emitted${d&&`, ${d}`}.`),o("清单提交后将永久公开。如有错误，可另行提交更正。","The inventory will be permanently public. You can file a correction later.")]};var ed=1e3,bg=(e,t)=>BigInt(t)>0n?Number(BigInt(e)*BigInt(ed)/BigInt(t)):0;function hi({parts:e,whole:t}){let n=0,r=e.map(({grams:s,look:i})=>{let a=bg(s,t);return n+=a,c`<path class=${i} d="M${n-a} 0h${a}v1h-${a}z" />`});return c`<svg class="bar" viewBox="0 0 ${ed} 1" preserveAspectRatio="none" aria-hidden="true">${r}</svg>`}var wg=({line:e})=>c`<li>
  <span><bdi>${e.what}</bdi></span>
  <b class="amount">${k($t(e))} ${o("克","g")}</b>
  <p>${Wr(e.amount,e.unit)} × ${Ec(e.factor,e.unit)} · <${zc} from=${e.from} /></p>
</li>`;function ao({sources:e}){let t=q(e.map(({grams:r})=>r)),n=qr(e.map(({grams:r})=>r));return c`<div class="emitted">
    ${e.map(({source:r,lines:s,grams:i},a)=>c`<details class="opens" data-source=${r}>
      <summary>
        <span>${Tn(r)}</span>
        <${hi} parts=${[{grams:i,look:"out"}]} whole=${t} />
        <b class="amount" title="${k(i)} g">${n[a]}</b>
      </summary>
      <ol class="entries">${s.map(l=>c`<${wg} line=${l} />`)}</ol>
    </details>`)}
  </div>`}b();var Kr=e=>[...new Set(e.flatMap(({leaf_index:t,shown_index:n})=>[t,n]))];function Jr(e,t){let{id:n,emitted:r,green:s,outside:i,retired:a,filed:l}=e,d=u=>t.find(p=>p.index===u),{inventory:m}=d(e.shown_index)?.leaf.effects??{};return[{name:o("清单","Inventory"),shown:"",told:l,proven:d(e.leaf_index)?.body},{name:o("抵消","Offsets"),shown:"",told:[n,r,s,i,a],proven:[m?.id,m?.emitted,m?.green,m?.outside??"0",m?.retired]}]}b();function vg(e,t){let n=e.filter(({state:s,to:i})=>s!=="replaced"&&i.startsWith(t)),r=n.filter(({kind:s})=>s==="company");return r.length?r:n}function kg(e){let t=e.flatMap(({filed:s})=>s.lines),n=e.map(({filed:s})=>s.people),r=e.flatMap(({givers:s})=>s??[]);return{inventories:e,emitted:q(e.map(({emitted:s})=>s)),green:q(e.map(({green:s})=>s)),outside:q(e.map(({outside:s})=>s)),retired:q(e.map(({retired:s})=>s)),sources:io(t),people:n.every(s=>s!==null)&&n.length?n.reduce((s,i)=>s+i,0):null,powerWh:q(t.filter(({source:s})=>s==="power").map(({amount:s})=>s)),certificates:e.reduce((s,i)=>s+i.certificates,0),givers:r.length?Math.max(...r):null}}function rd(e){let t=new Map;for(let r of e)for(let s of r.filed.lines){let i=JSON.stringify([s.source,s.unit,s.amount]),a=t.get(i)?.of??[];a.includes(r)||t.set(i,{line:s,of:[...a,r]})}let n=r=>r.some((s,i)=>r.slice(i+1).some(a=>s.from<=a.to&&a.from<=s.to));return[...t.values()].filter(({of:r})=>n(r)).map(({line:r,of:s})=>({line:r,titles:s.map(({title:i})=>i)}))}var $i=1000000n,Gr=({powerWh:e,certificates:t})=>e>0n?Number(BigInt(t)*$i*1000n/e)/10:null,Yr=({emitted:e,people:t})=>t?(e+BigInt(t)/2n)/BigInt(t):null,Xr=(e,t)=>t>0n?Number((e-t)*1000n/t)/10:null;async function td(e,t={}){let n=[];for(let r="";r!==null;){let s=await le(Gt(e,{...t,limit:500,cursor:r}));n.push(...s.data),r=s.next}return n}var nd=8;async function od(e,t){let n=[];for(let r=0;r<e.length;r+=nd)n.push(...await Promise.all(e.slice(r,r+nd).map(t)));return n}async function sd(e,t){let n=await td("v1/inventories",{account:e}),r=async d=>kg(await od(vg(n,d),({id:m})=>le(`v1/inventories/${m}`))),s=await r(t),i=await r(`${Number(t)-1}`),a=await od(s.inventories,async({id:d,title:m})=>(await td(`v1/inventories/${d}/retirements`)).map(u=>({inventory:m,retirement:u}))),l=[...new Set(n.map(({to:d})=>d.slice(0,4)))].sort().reverse();return{now:s,before:i,retirements:a.flat(),years:l}}b();var xg=e=>Number(pi(e).replace(/,/g,""));function Sg(e,t,{now:n,before:r}){let s=Yr(n);return[[e,t],[o("排放（克）","Emitted (g)"),n.emitted],[o("排放（吨）","Emitted (t)"),xg(n.emitted)],[o("上一年排放（克）","Emitted the year before (g)"),r.inventories.length?r.emitted:null],[o("比上一年（%）","Change from the year before (%)"),r.inventories.length?Xr(n.emitted,r.emitted):null],[o("人数","People"),n.people===null?null:BigInt(n.people)],[o("人均排放（克）","Emitted for each person (g)"),s],[o("用电（瓦时）","Power (Wh)"),n.powerWh],[o("绿电占比（%）","Green share of the power (%)"),Gr(n)],[o("绿证（张）","Green certificates"),BigInt(n.certificates)],[o("绿证抵消（克）","Covered by green certificates (g)"),n.green],[o("注销抵消（克）","Covered by retirements (g)"),n.retired],...n.outside===0n?[]:[[o("外部碳信用抵消（克）","Offset by external credits (g)"),n.outside]],...n.givers===null?[]:[[o("捐赠减排量的人数","People who gave grams"),BigInt(n.givers)]]]}function id(e,t,n){let{inventories:r}=n.now,s=r.flatMap(({id:i,title:a,filed:l})=>l.lines.map(d=>[a,Tn(d.source),d.what,BigInt(d.amount),d.unit,BigInt(d.factor),$t(d),d.from,i]));return[{name:o("汇总","Summary"),rows:Sg(e,t,n)},{name:o("排放","Emissions"),rows:[[o("清单","Inventory"),o("来源","Source"),o("内容","What"),o("用量","Amount"),o("单位","Unit"),o("因子（微克/单位）","Factor (µg for a unit)"),o("克","Grams"),o("因子出处","Where the factor is from"),o("清单编号","Id")],...s]},{name:o("清单","Inventories"),rows:[[o("编号","Id"),o("名称","Title"),o("从","From"),o("到","To"),o("核查","Verified by"),o("排放（克）","Emitted (g)"),o("绿证抵消（克）","Green (g)"),o("注销抵消（克）","Retired (g)"),o("绿证（张）","Certificates"),o("状态","State"),o("范围","It is about"),o("没有算的","Left out"),o("外部碳信用抵消（克）","External credits (g)")],...r.map(i=>[i.id,i.title,i.from,i.to,i.verifier,BigInt(i.emitted),BigInt(i.green),BigInt(i.retired),BigInt(i.certificates),i.state,i.filed.boundary,i.filed.left_out,BigInt(i.outside)])]},{name:o("注销证书","Retirements"),rows:[[o("证书编号","Certificate"),o("清单","Inventory"),o("类别","Class"),o("克","Grams"),o("首个序号","First serial"),o("末个序号","Last serial")],...n.retirements.map(({inventory:i,retirement:{id:a,class:l,grams:d,first:m,last:u}})=>[a,i,l,BigInt(d),m,u])]}]}var Tg=20;function Cg({now:e,before:t}){let[n,r,s]=[Yr(e),Gr(e),Xr(e.emitted,t.emitted)],i=s===null?"":o(`（本年同比${s<0?"少":"多"} ${Math.abs(s)}%）`,` (this year is ${Math.abs(s)} % ${s<0?"lower":"higher"})`);return[...n===null?[]:[[o("人均","Per person"),o(`${pe(n)}（${k(e.people??0)} 人）`,`${pe(n)} (${k(e.people??0)} people)`)]],...r===null?[]:[[o("绿电占比","Green electricity share"),`${r}%`]],[o("上一年","Previous year"),t.inventories.length?`${pe(t.emitted)}${i}`:o("没有清单","no inventory")],[o("绿证","Green certificates"),o(`${k(e.certificates)} 张，抵消 ${pe(e.green)}`,`${k(e.certificates)}, for ${pe(e.green)}`)],...e.outside===0n?[]:[[o("外部碳信用","External credits"),pe(e.outside)]],[o("注销的减排量","Retired credits"),pe(e.retired)],...e.givers===null?[]:[[o("捐赠人数","Donors"),k(e.givers)]]]}function Og({retirements:e}){return e.length?c`<section>
    <h2>${o("注销证书","Retirement certificates")}</h2>
    <ol class="entries">
      ${e.map(({inventory:t,retirement:{id:n,grams:r,time:s,class:i}})=>c`<${Vo}
        link=${E("retirements",n)}
        title=${c`<bdi>${t}</bdi>`}
        amount=${pe(r)}
        below=${`${Ct(s)} · ${mt(i.split(":")[1]??"")}`}
      />`)}
    </ol>
  </section>`:null}var Rg=({now:e})=>rd(e.inventories).map(({line:t,titles:n})=>c`<p class="note" role="status" data-repeated>
      ${o("可能重复计算了：","This may count twice: ")}<bdi>${t.what}</bdi> ${Wr(t.amount,t.unit)}${o("，同时在",", in ")}${n.map((r,s)=>c`${s>0&&o("、",", ")}<bdi>${r}</bdi>`)}${o("里。",".")}
    </p>`);function Pg({name:e,year:t,all:n}){let{now:r}=n,[s,i]=Eo(r.emitted),a=r.inventories.length<=Tg,l=Rt(a?Kr(r.inventories):[]),d=r.inventories.flatMap(p=>Jr(p,l.leaves)),m=d.map(p=>_o(p,l)).find(p=>p!=="checked")??"checked",u=()=>wn(`${e} ${t}`,id(e,t,n));return c`<div>
    <${wr} facts=${d} proof=${l} />
    <section>
      <p class="finding" data-fact data-mark=${m} title="${k(r.emitted)} g"><b>${s}<span>${i}</span></b> <span>${o("二氧化碳排放","of CO₂ emitted")}</span></p>
      <p class="big">${Lo(r)} <${se} is=${m} /></p>
      <p class="below"><button onClick=${u}>${o("导出 Excel","Save as XLSX")}</button></p>
    </section>
    <${Rg} ...${n} />
    <section><h2>${o("排放构成","Emissions by source")}</h2><${ao} sources=${r.sources} /></section>
    <section>
      <h2>${o("年度概览","Annual summary")}</h2>
      <dl class="facts">${Cg(n).map(([p,f])=>c`<div><dt>${p}</dt><dd>${f}</dd></div>`)}</dl>
    </section>
    <section>
      <h2>${o("包含的清单","Inventories included")}</h2>
      <ol class="entries">
        ${r.inventories.map(p=>c`<${Vo}
          link=${E("inventory",p.id)}
          title=${c`<bdi>${p.title}</bdi>`}
          amount=${pe(p.emitted)}
          below=${Lt(p.from,p.to)}
        />`)}
      </ol>
    </section>
    <${Og} ...${n} />
  </div>`}function ad({rest:[e="",t]}){let n=/^\d{4}$/.test(t??"")?`${t}`:`${new Date().getFullYear()-1}`,{value:r}=oe(`v1/members/${encodeURIComponent(e)}`),{value:s,check:i,problem:a}=F(`year ${e} ${n}`,()=>sd(e,n));if(!s)return Ze({check:i,problem:a});let l=_(r?.name,e),d=s.years.filter(m=>m!==n);return c`<article class="inventory">
    <h1>${o(`${l}，${n} 年`,`${l}, ${n}`)}</h1>
    ${s.now.inventories.length?c`<${Pg} name=${l} year=${n} all=${s} />`:c`<${Or}>${o("这一年没有排放清单。","There is no inventory for this year.")}<//>`}
    <${_r} owner=${e} />
    ${d.length>0&&c`<p>${o("其他年份：","Other years: ")}${d.map(m=>c`<a href=${E("company",e,m)}>${m}</a> `)}</p>`}
  </article>`}b();b();b();b();var jg=8e3,Ag=1e4,Mg=Oc((e,t)=>fetch(e,{...t,cache:"no-store",signal:AbortSignal.timeout(jg)})),yi=e=>Cc([e.replace(/\/$/,"")],Mg,Ag),W=yi(de()),lo=({detail:e,detail_zh:t})=>lt()==="zh"&&t||e||"";async function re(e,t={}){try{return await W.call(e,t)}catch(n){let{problem:r}=n,{status:s=0,code:i="no_answer"}=r,a=i==="pruned"?o("所选时段有明细已超出保留期，无法完整列出。",lo(r)):lo(r);throw new He({status:s,code:i,detail:a})}}var Ig=(e,t)=>e==="redemption.confirm"||e==="offer.publish"||e==="offer.revise"||"looked"in t||e==="redemption.refund"&&"units"in t,_g=(e,t)=>e==="activity.attest"&&"method"in t?3:Ig(e,t)?2:1,Qr=()=>Te(crypto.getRandomValues(new Uint8Array(16)));function Ee(e,t,n,r,s=Qr()){let[i,a]=[W.now(),_g(t,n)],l=i+r,d=JSON.stringify({type:t,v:a,ledger:e,id:s,not_after:l,salt:Qr(),body:n});return{id:s,signed:i,not_after:l,text:d}}function Ft(e){try{let{payloadType:t,payload:n}=JSON.parse(e),r=_t(n);return t===hn&&r?new TextDecoder().decode(r):null}catch{return null}}function co(e,t){let{signatures:n,...r}=JSON.parse(e),s=Qe(t.sign(hn,Ft(e)??"")),i=n.filter(({keyid:a})=>a!==t.id);return JSON.stringify({...r,signatures:[...i,{keyid:t.id,sig:s}]})}function Le({text:e},t){let n=t?[{keyid:t.id,sig:Qe(t.sign(hn,e))}]:[];return JSON.stringify({payloadType:hn,payload:Qe(ct(e)),signatures:n})}b();var Vg=1e4;async function bi(e){let t=e.size<Vg?xn(await e.text()):null;if(!t)throw new Error(o("这不是密钥文件。","This is not a key file."));return Vt(t)}async function Zr(e,t){let n=await bi(e),r=i=>i.problem.status===404?null:Promise.reject(i);if(rn(t)&&(await re(`/v1/keys/${n.id}`).catch(r))?.owner!==t)throw new Error(o(`这不是 ${t} 的密钥，应由 ${t} 签署。`,`This is not a key of ${t}, who has to sign.`));let{ledger:s}=await re("/v1/ledger");return{key:n,ledger:s}}b();var Dg=36e5,ld={"Content-Type":"application/json"};async function tt(e){return await W.call("/v1/commands?dry_run=true",ld,e),W.call("/v1/commands?until=certified&wait=5",ld,e).catch(t=>{throw t.problem.retryable?new Error(o("请求超时，操作可能已生效。请再次点击“签署并提交”，不会重复执行。","The request timed out, and may have succeeded. Choose “Sign and submit” again: nothing is done twice.")):t})}function yt({says:e,text:t,sign:n,done:r,back:s,label:i=o("签署并提交","Sign and submit")}){let{isBusy:a,run:l,fault:d}=H(),[m,u]=S(null);z(()=>m?.focus(),[m]);let[p,...f]=e,h=()=>l(async()=>{await n(),r()});return c`<div class="preview" role="group" tabindex="-1" ref=${u} aria-label=${o("请核对","Before you sign")}>
    <p class="big">${p}</p>
    ${f.map(g=>c`<p>${g}</p>`)}
    <p class="buttons">
      <button data-sign disabled=${a} onClick=${h}>${a?o("正在发送…","Sending…"):i}</button>
      <button class="quiet" disabled=${a} onClick=${s}>${o("返回修改","Back")}</button>
    </p>
    ${d}
    <details><summary>${o("查看原文","View the raw command")}</summary><pre>${JSON.stringify(JSON.parse(t),null,1)}</pre></details>
  </div>`}function sn({till:e,act:t,done:n,back:r}){let[s]=S(()=>Ee(e.ledger,t.type,t.body,Dg)),i=()=>tt(Le(s,e.signer));return c`<${yt} says=${t.says} text=${s.text} sign=${i} done=${n} back=${r} />`}b();b();var Ci=sg(cd(),1);b();b();var Ng=101010256,dd=22,mo=()=>new Error(o("文件已损坏，或不是 XLSX 工作簿。请另存为 XLSX 或 CSV。","The file is damaged, or is not an XLSX workbook. Save it again as XLSX or CSV."));async function md(e,t){let n=async(l,d)=>new DataView(await e.slice(l,l+d).arrayBuffer()),r=await n(Math.max(0,e.size-dd-65535),e.size),s=r.byteLength-dd;for(;s>=0&&r.getUint32(s,!0)!==Ng;)s-=1;if(s<0)throw mo();let i=await n(r.getUint32(s+16,!0),r.getUint32(s+12,!0)),a=new Map;for(let l=0,d=0;l+46<=i.byteLength;){let m=i.getUint16(l+28,!0);if(a.set(new TextDecoder().decode(i.buffer.slice(l+46,l+46+m)),l),d+=i.getUint32(l+24,!0),d>t)throw new Error(o(`工作簿解压后超过 ${t/1e6} MB，请分成几个文件。`,`The workbook unpacks to more than ${t/1e6} MB: split it into several files.`));l+=46+m+i.getUint16(l+30,!0)+i.getUint16(l+32,!0)}return async l=>{let d=a.get(l);if(d===void 0)return null;let[m,u]=[i.getUint32(d+42,!0),i.getUint32(d+20,!0)],p=await n(m,30);if(p.byteLength<30)throw mo();let f=m+30+p.getUint16(26,!0)+p.getUint16(28,!0),h=e.slice(f,f+u).stream(),g=new TransformStream({transform:(T,R)=>{for(let M=0;M<T.length;M+=4096)R.enqueue(T.subarray(M,M+4096))}}),y=(i.getUint16(d+10,!0)?h.pipeThrough(g).pipeThrough(new DecompressionStream("deflate-raw")):h).getReader(),C=i.getUint32(d+24,!0);return new ReadableStream({async pull(T){let R=await y.read().catch(()=>null);if(C-=R?.value?.length??0,!R||C<0)throw mo();return R.done?T.close():T.enqueue(R.value)}})}}var Eg=1e6;async function*ki(e,t,n="utf-8"){let r=e.pipeThrough(new TextDecoderStream(n)).getReader(),s="";for(let i=await r.read();!i.done;i=await r.read()){let a=(s+i.value).split(t);if(s=a.pop()??"",s.length>Eg)throw new Error(o("文件中有一行超过 100 万个字符。","A row of the file has more than a million characters."));yield*a}s&&(yield s)}async function xi(e,t,n,r="utf-8"){let s=e?.pipeThrough(new TextDecoderStream(r)).getReader(),[i,a]=[0,`
`];for(let l=await s?.read();l?.value&&i<=n;l=await s?.read())i+=(a+l.value).split(t).length-a.split(t).length,a=l.value.slice(-200);return i}async function*Fo(e,t,n){let r=await e(t);if(r)for await(let s of ki(r,RegExp(`<(?:\\w+:)?(?=(?:${n})[\\s/>])`)))yield s.replace(/<\w+:/g,"<")}var Lg={amp:"&",lt:"<",gt:">",quot:'"',apos:"'"},Si=e=>e.replace(/&#(x[\da-f]{1,5}|\d{1,6});|&(amp|lt|gt|quot|apos);/gi,(t,n,r="")=>n?String.fromCodePoint(+`0${n}`):Lg[r]??t),ud=e=>[...(e.split("<rPh")[0]??"").matchAll(/<t\b[^<>]*>([^<]*)/g)].map(([,t=""])=>Si(t)).join(""),Fg={},st=(e,t)=>Si((Fg[t]??=RegExp(`^[^>]*?[\\s:]${t}=(["'])(.*?)\\1`)).exec(e)?.[2]??""),Bg=e=>[.../^[A-Z]{1,3}/.exec(e)?.[0]??""].reduce((t,n)=>t*26+n.charCodeAt(0)-64,0)-1;async function Wg(e){let t=new Map,n=[];for await(let r of Fo(e,"xl/styles.xml","numFmt|cellXfs|xf|dxf")){let s=Number(st(r,"numFmtId"));r.startsWith("numFmt")&&t.set(s,/[ymdhs]/i.test(st(r,"formatCode").slice(0,255).replace(/".*?"|\[.*?\]|[\\_]./g,""))),r.startsWith("cellXfs")&&(n=[]),r.startsWith("xf")&&n.push(t.get(s)??[[14,22],[27,36],[45,47],[50,58]].some(([i=0,a=0])=>s>=i&&s<=a))}return n}function Ti(e){let t=Math.round(e*86400),n=(new Date(Date.UTC(1899,11,30)+t*1e3).toJSON()??"").slice(0,19).replace("T"," ");return t<86400?n.slice(11):n.replace(" 00:00:00","")}async function*qg(e,t,n,r){let s=await Wg(e),i=[],a=new Map,l=p=>{let[f,h]=[st(p,"t")||"n",/<v\b[^<>]*>([^<]+)/.exec(p)?.[1]];return h?f==="s"?a.set(Number(h),"")&&Number(h):f==="n"&&s[Number(st(p,"s"))]?Ti(Number(h)+(Number(h)<1?0:n)):Si(h):ud(p)},[d,m]=[0,0];for await(let p of Fo(e,t,"row|mergeCell")){if(++m>2**21)throw mo();p.startsWith("row")&&(d=Number(st(p,"r"))||d+1),!(!/<(v|is)\b/.test(p)||!r(d,p))&&i.push({line:d,cells:p.split(/<c(?=[\s/>])/).slice(1).map((f,h)=>[st(f,"r")?Bg(st(f,"r")):h,l(f)])})}let u=0;for await(let p of Fo(e,"xl/sharedStrings.xml","si"))p.startsWith("si")&&a.has(u++)&&a.set(u-1,ud(p));for(let p of i){let f=[];for(let[h,g]of p.cells)f[h]=typeof g=="number"?a.get(g)??"":g;yield{line:p.line,cells:Array.from(f,h=>h??"")}}}async function pd(e,t){let n=await md(e,t),[r,s]=[new Map,new Map];for await(let a of Fo(n,"xl/_rels/workbook.xml.rels","Relationship"))r.set(st(a,"Id"),st(a,"Target").replace(/^(\/xl\/)?/,"xl/"));let i=0;for await(let a of Fo(n,"xl/workbook.xml","workbookPr|sheet|definedName")){/1|true/.test(st(a,"date1904"))&&(i=1462);let l=a.startsWith("sheet")&&!/hidden/i.test(st(a,"state"))&&r.get(st(a,"id"));if(!l)continue;let d=async m=>xi(await n(l),/<\/(?:v|is)><\/c>(?:<c [^<>]*\/>)*<\/row>/,m);s.set(l,{name:st(a,"name"),estimateRows:d,rows:m=>qg(n,l,i,m)})}if(!s.size)throw mo();return[...s.values()]}function fd(e){let t=e.findIndex((n,r)=>(n===10||n===13)&&e[r^1]===0);if(e[0]===254&&e[1]===255)return"utf-16be";if(e[0]===255&&e[1]===254)return"utf-16le";if(t>=0)return t%2?"utf-16be":"utf-16le";try{return new TextDecoder("utf-8",{fatal:!0}).decode(e,{stream:!0}),"utf-8"}catch{return"gb18030"}}function Ug(e){return["	",";",",","|","，"].map(n=>{let r=Ci.default.parse(e,{delimiter:n,preview:100}).data.map(({length:s})=>s);return{delimiter:n,rows:Math.max(0,...r.map(s=>r.filter(i=>i===s&&i>1).length))}}).reduce((n,r)=>r.rows>n.rows?r:n).delimiter}var Hg=50;async function*Oi(e,t){let n=new Uint8Array(await e.slice(0,65536).arrayBuffer()),r=fd(n),s=new TextDecoder(r).decode(n),i=Ug(s),a=new Ci.default.Parser({delimiter:i,newline:`
`}),l=RegExp(`(^|[${i}])[ =]+"`,"g"),d=h=>a.parse(h.replace(l,'$1"'),0,!1),[m,u]=[1,[]];function*p(h){for(let g of h){let y=t(m,g)&&g?d(g):null;y&&(yield{line:m,cells:(!y.errors.length&&y.data[0]||g.split(i)).map(C=>C.trim())}),m+=g.split(`
`).length}u=[]}let f=s.split(/\r(?!\n)/).length>s.split(`
`).length;for await(let h of ki(e.stream(),f?/\r/:/\r?\n/,r)){u.push(h);let g=u.join(`
`),[y]=g.includes('"')?d(g).errors:[];(y?.code!=="MissingQuotes"||u.length>=Hg)&&(yield*p(y?u:[g]))}yield*p(u)}async function uo(e,t=1/0){if(await e.slice(0,4).text()==="PK")return pd(e,t);let n=fd(new Uint8Array(await e.slice(0,65536).arrayBuffer()));return[{name:"",estimateRows:r=>xi(e.stream(),/[\r\n][^\r\n]/,r,n),rows:r=>Oi(e,r)}]}var zg=["line","batch","record","leaf","tag","account","start","end","inputs","file"];async function es(e,t){let n={},r=(s,i)=>s===1||i.includes(t);for await(let{line:s,cells:i}of Oi(e,r)){if(s===1){if(zg.some((y,C)=>i[C]?.replace("\uFEFF","")!==y))return null;continue}let[a,l,d,,m="",u="",p="",f="",h="",g=""]=i;l===t&&(n[Number(d)]={line:Number(a),tag:m,account:u,start:p,end:f,inputs:h,file:g})}return n}async function Ge(e){let t=hr.create(),n=e.stream().getReader();for(let r=await n.read();!r.done;r=await n.read())t.update(r.value);return Te(t.digest())}var On=e=>e.replace(/^.*[/\\]/,"");function gd({evidence:e},t,n,r){if(!e)return{is:"none",name:""};let s=n.find(({digest:l})=>l===e);if(s)return{is:"checked",name:s.name};let i=r.map(On),a=n.find(({name:l,chosenFor:d})=>d===t||i.includes(l));return a?{is:"wrong",name:a.name}:{is:"missing",name:""}}b();var hd={kind:"algorithm",label:{en:"Algorithm",zh:"算法登记"},subject:{en:"Name and version",zh:"名称及版本"},requires:["file"],roles:["member"],figures:[{name:"training-energy",label:{en:"Energy of training",zh:"训练能耗"},unit:"kWh",optional:!0}]};var $d={kind:"answer",label:{en:"Answer to an objection",zh:"异议答复"},subject:{en:"Batch",zh:"批次"},note:{en:"Answer",zh:"答复意见"},requires:["about","note"],roles:["registrar"]};var yd={kind:"data-ownership",label:{en:"Data ownership",zh:"数据权属"},subject:{en:"Data set",zh:"数据集"},requires:["file"]};var bd={kind:"epd",label:{en:"Environmental product declaration",zh:"环境产品声明"},subject:{en:"Product",zh:"产品"},requires:["file","until"],roles:["verifier","registrar"],within:"/payload",read:{subject:["/product_name","/name"],from:["/date_of_issue"],until:["/valid_until"]},figures:[{name:"gwp",label:{en:"Global warming potential, A1–A3",zh:"全球变暖潜势（A1–A3）"},unit:"kgCO2e",value_at:["/impacts/*/gwp/A1A2A3/mean"],unit_at:["/impacts/*/gwp/A1A2A3/unit"]},{name:"per",label:{en:"Declared unit",zh:"声明单位"},value_at:["/declared_unit/qty"],unit_at:["/declared_unit/unit"]}]};var wd={kind:"low-carbon-place",label:{en:"Low-carbon place",zh:"低碳场所"},subject:{en:"Place",zh:"场所"},requires:["file","until"],roles:["registrar"],figures:[{name:"score",label:{en:"Score",zh:"评分"},optional:!0}]};var vd={kind:"monthly-report",label:{en:"Monthly report",zh:"月度报告"},subject:{en:"Month",zh:"月份"},requires:["file"],roles:["registrar"],figures:[{name:"tonnes",label:{en:"Reductions",zh:"减排量"},unit:"tCO2e",optional:!0}]};var kd={kind:"objection",label:{en:"Objection",zh:"异议"},subject:{en:"Batch",zh:"批次"},note:{en:"Reason",zh:"理由"},requires:["about","note"]};var xd={kind:"offered",label:{en:"Credits offered",zh:"转让意向"},subject:{en:"Credit class",zh:"减排量类别"},note:{en:"Contact",zh:"联系方式"},requires:["note"],figures:[{name:"tonnes",label:{en:"Quantity",zh:"数量"},unit:"tCO2e"}]};var Sd={kind:"product-footprint",label:{en:"Product footprint",zh:"产品碳足迹"},subject:{en:"Product",zh:"产品"},requires:["file"],roles:["verifier"],within:"/data",read:{subject:["/productIds/0"],title:["/productNameCompany"],from:["/validityPeriodStart"],until:["/validityPeriodEnd"]},figures:[{name:"pcf",label:{en:"Footprint without biogenic uptake",zh:"碳足迹（不含生物碳吸收）"},unit:"kgCO2e",value_at:["/pcf/pcfExcludingBiogenicUptake"]},{name:"pcf-biogenic",label:{en:"Footprint with biogenic uptake",zh:"碳足迹（含生物碳吸收）"},unit:"kgCO2e",optional:!0,value_at:["/pcf/pcfIncludingBiogenicUptake"]},{name:"per",label:{en:"Declared unit",zh:"声明单位"},value_at:["/pcf/declaredUnitAmount"],unit_at:["/pcf/declaredUnitOfMeasurement"]}]};var Td={kind:"target",label:{en:"Emission target",zh:"排放目标"},subject:{en:"Scope",zh:"范围"},figures:[{name:"year",label:{en:"Target year",zh:"目标年份"}},{name:"tonnes",label:{en:"Emissions in that year",zh:"目标排放量"},unit:"tCO2e"}]};var Cd={kind:"wanted",label:{en:"Credits wanted",zh:"求购意向"},subject:{en:"Credit class",zh:"减排量类别"},note:{en:"Contact",zh:"联系方式"},requires:["note"],figures:[{name:"tonnes",label:{en:"Quantity",zh:"数量"},unit:"tCO2e"}]};var rh=[hd,$d,yd,bd,wd,vd,kd,xd,Sd,Td,Cd],sh=4<<20,ih=40,Od=()=>`declaration kinds ${de()}`;async function ah(){if(!de())return null;let e=[],t=null;do{let n=await le(Gt("v1/declaration-kinds",{cursor:t}));e.push(...n.data),t=n.next}while(t);return je(Od(),JSON.stringify(e)),e}function po(){let e=F("kinds",ah).value??at(Od())??rh;return new Map(e.map(t=>[t.kind,t]))}var Bt=(e,t)=>_(e?.figures?.find(n=>n.name===t)?.label,t),fo=e=>({subject:_(e?.subject,o("声明对象","Subject")),note:_(e?.note,o("说明","Note")),file:o("文件","File"),about:o("相关记录","Related entry"),until:o("有效期至","Valid until")}),lh={acquirer:["收单机构","acquirer"],member:["其他成员","other member"],merchant:["商户","merchant"],operator:["记账单位","node operator"],programme:["积分运营方","points programme"],provider:["数据报送方","provider"],registrar:["登记机构","registrar"],verifier:["核查机构","verifier"]},ns=e=>o(...lh[e]??[e,e]);function go(e,t){if(!t)return[o("未知的声明类型，未核对签署方和数据是否齐全。","This kind is unknown here, so nothing checked for missing signers or figures.")];let n=l=>e.signers.some(d=>l==="member"?d.member!==e.owner:d.role===l),r={...e,file:e.digest},s=Object.entries(fo(t)).filter(([l])=>t.requires?.includes(l)&&r[l]===null),i=(t.figures??[]).filter(({name:l,optional:d})=>!d&&!e.figures.some(m=>m.name===l)),a=[...s.map(([,l])=>l),...i.map(({name:l})=>Bt(t,l))];return[...(t.roles??[]).filter(l=>!n(l)).map(ns).map(l=>o(`未经${l}签署。`,`No ${l} signed.`)),...a.map(l=>o(`缺少：${l}`,`Missing: ${l}`))]}function Ri(e){let[,t,n="",r="",s="0"]=/^([+-]?)(\d{0,200})(?:\.(\d{0,200}))?(?:e([+-]?\d{1,3}))?$/i.exec(e)??[];if(!n&&!r)return null;let i=n.length+Number(s),a="0".repeat(Math.max(0,-i))+(n+r).padEnd(i,"0"),l=a.slice(0,Math.max(0,i)).replace(/^0+/,"")||"0",d=a.slice(Math.max(0,i)).replace(/0+$/,""),m=d?`${l}.${d}`:l,u=t==="-"&&m!=="0"?`-${m}`:m;return u.length<=ih?u:null}function ch(e){JSON.parse(e);let t=!1,n=e.replace(/\\.|"|-?\d[\d.eE+-]*/g,r=>(r==='"'&&(t=!t),t||r==='"'?r:`"${r}"`));return JSON.parse(n)}function Rd(e,t){let n=(s,i)=>typeof s!="object"||s===null?[]:i==="*"?Object.values(s):Object.prototype.propertyIsEnumerable.call(s,i)?[Reflect.get(s,i)]:[];return t.split("/").slice(1).map(s=>s.replaceAll("~1","/").replaceAll("~0","~")).reduce((s,i)=>s.flatMap(a=>n(a,i)),[e])}var ts=(e,t=[])=>t.map(n=>Rd(e,n).filter(r=>typeof r=="string"&&r!=="").map(String)).find(({length:n})=>n);async function dh(e,{within:t}){if(e.size>sh)throw new Error(o("文件超过 4 MiB。","It is larger than 4 MiB."));let n=await e.text().then(ch).catch(()=>{throw new Error(o("文件不是有效的 JSON。","It is not valid JSON."))}),[r]=t?Rd(n,t):[];if(!Array.isArray(r))return r??n;if(r.length!==1)throw new Error(o(`${t} 应有 1 项，实有 ${r.length} 项。`,`${t} has ${r.length} elements instead of one.`));return r[0]}async function Pd(e,t,n){if(await Ge(e)!==t.digest)return{result:"changed",details:[]};let r=({name:u})=>n?.figures?.find(p=>p.name===u),s=t.figures.filter(u=>r(u)?.value_at?.length);if(!n||!(s.length||n.read)||!/^application\/json$|\+json$/.test(t.media_type??""))return{result:"same",details:[]};let i;try{i=await dh(e,n)}catch(u){return{result:"unreadable",details:[u.message]}}let a=s.flatMap(u=>{let p=r(u),f=ts(i,p?.value_at)??[],h=ts(i,p?.unit_at)??[p?.unit??""];if(f.some(T=>Ri(T)===u.value)&&h.every(T=>T===u.unit))return[];let[g,y]=[Bt(n,u.name),`${u.value} ${u.unit}`.trim()],C=f.length?`${f[0]} ${[...new Set(h)].join(", ")}`.slice(0,80):o("空","nothing");return[o(`${g}：声明为 ${y}，文件中为 ${C}`,`${g}: declared ${y}, the file has ${C}`)]}),l=ts(i,n.read?.until)?.sort().at(-1)?.match(/^\d{4}-\d\d-\d\d/)?.[0],d=a.length?"differs":"outlasts";if(l&&(!t.until||l<t.until)&&a.push(o(`文件的有效期仅至 ${l}`,`The file expires earlier, on ${l}`)),a.length)return{result:d,details:a};let m=ts(i,n.read?.subject);return m&&!m.includes(t.subject)?{result:"subject",details:[m.join(", ").slice(0,128)]}:{result:s.length?"agrees":"same",details:s.map(({name:u})=>Bt(n,u))}}var mh=36e5,uh=128,ph=512,Pi=e=>e==="offered"||e==="wanted";async function fh(e,t){if(e==="objection"){let{id:l,leaves:d}=await le(`v1/activities/${encodeURIComponent(t)}`);return{kind:e,subject:l,about:d[0]??null}}if(e!=="answer"&&e!=="withdraw")return{kind:e};let{id:n,kind:r,subject:s,title:i,about:a}=await le(zn(t));return e==="answer"?{kind:e,subject:s,about:a,replaces:n}:{kind:r,subject:s,title:i,replaces:n,withdrawn:!0}}async function gh(e,t,n,{member:r,roles:s}){let i=f=>String(e.get(f)??"").replace(/\s+/g," ").trim(),a=(f,h)=>{if(ct(i(f)).length<=h)return i(f);let[g,y]=[fo(n)[f],Math.floor(h/3)];throw new Error(o(`${g}：最多 ${y} 个汉字或 ${h} 个字母。`,`${g}: at most ${h} letters or ${y} Chinese characters.`))},l=(n?.figures??[]).filter(({name:f})=>i(`figure-${f}`)).map(({name:f,unit:h=""})=>{let g=Ri(i(`figure-${f}`).normalize("NFKC")),y=Bt(n,f);if(g===null)throw new Error(o(`${y}：请输入数字，如 1200.5，不含逗号。`,`${y}: enter a number such as 1200.5, without commas.`));if(Pi(t.kind)&&Number(g)<=0)throw new Error(o(`${y}：须大于 0。`,`${y}: enter more than 0.`));return{name:f,value:g,unit:h}}),d=Date.now(),m=s.some(({role:f,from:h,until:g})=>f==="registrar"&&(h??0)<=d&&(g??1/0)>d),u=e.get("file"),p=t.subject??a("subject",uh);return{owner:r,kind:t.kind,subject:p,title:t.title??(t.subject?`${o("批次","Batch")} ${gt(p)}`:p),note:a("note",ph)||null,digest:u?.name?await Ge(u):null,media_type:u?.name?u.type||"application/octet-stream":null,figures:l,from:Kn(),until:i("until")||null,about:t.about??null,signers:m?[{member:r,role:"registrar"}]:[],replaces:m||t.withdrawn?t.replaces??null:null,withdrawn:t.withdrawn??!1,definition:null,instruction:null}}function hh(e,t,n){let r=_(t?.label,e.kind),s=[e.title,...e.figures.map(({name:a,value:l,unit:d})=>`${Bt(t,a)} ${l} ${d}`),e.note??""];if(e.withdrawn)return[o(`${n}撤回：${r}`,`${n} withdraws: ${r}`),...s];let i=e.replaces?o("此答复将办结该异议。","This answer closes the objection."):o("异议仍待登记机构处理。","The objection stays open until a registrar answers.");return[o(`${n}发布：${r}`,`${n} declares: ${r}`),...s,e.kind==="answer"?i:Jn(e),...go(e,t)]}async function $h(e,t,n){let r=await bi(e.get("key")),{owner:s}=await re(`/v1/keys/${r.id}`).catch(m=>{throw m.problem.status===404?new Error(o("这不是成员单位的密钥。","This is not a member's key.")):m}),[i,{ledger:a}]=await Promise.all([re(`/v1/members/${s}`),re("/v1/ledger")]),l=await gh(e,t,n,i),d=Ee(a,"declaration.file",l,mh);return{...d,envelope:Le(d,r),says:hh(l,n,_(i.name,s)).filter(Boolean)}}function yh(){let e=oe("v1/classes?limit=500").value?.data??[],t=new Set([1,2,4].flatMap(n=>e.map(r=>r.class.split(":",n).join(":"))));return c`<datalist id="classes">${[...t].map(n=>c`<option value=${n} />`)}</datalist>`}function bh({preset:e,kind:t}){let n=fo(t);if(e.withdrawn)return c`<p><bdi>${e.title}</bdi></p>`;let r=a=>t?.requires?.includes(a)??!1,s=a=>n[a]+(r(a)?"":o("（选填）"," (optional)")),i=e.kind==="monthly-report"?{type:"month",pattern:"\\d{4}-\\d{2}",placeholder:"YYYY-MM"}:{};return c`<div>
    ${e.subject?c`<p>${n.subject} <code>${e.subject}</code></p>`:c`<label>${n.subject}<input name="subject" required list=${Pi(e.kind)?"classes":null} ...${i} /></label>`}
    ${t?.figures?.map(({name:a,unit:l,optional:d})=>c`<label key=${a}>
      ${Bt(t,a)}${l&&` (${l})`}<input name="figure-${a}" inputmode="decimal" required=${!d} />
    </label>`)}
    <label>${s("note")}<textarea name="note" rows="3" required=${r("note")} /></label>
    ${!e.subject&&c`<label>${s("until")}<input name="until" type="date" min=${Kn()} required=${r("until")} /></label>`}
    ${Pi(e.kind)?c`<${yh} />`:c`<label>
          ${s("file")}<input name="file" type="file" required=${r("file")} />
          <small>${o("账本只记录文件的哈希，请自行保存原件。","The ledger records only its hash, so keep the file.")}</small>
        </label>`}
  </div>`}function ji({action:e,target:t=""}){let n=po(),{isBusy:r,run:s,fault:i}=H(),[a,l]=S(null),d=oe("v1/ledger").value?.rules,{value:m,check:u,problem:p}=F(`${e} ${t}`,()=>fh(e,t));if(!m)return Ze({check:u,problem:p});let f=n.get(m.kind),h=c`<h1>${m.withdrawn?o("撤回声明","Withdraw a declaration"):_(f?.label,m.kind)}</h1>`;if(d&&d<4)return c`<article>${h}<p class="note">${o(`声明需要第 4 版规则，本账本当前为第 ${d} 版。`,`Declarations need rules 4, and this ledger runs under rules ${d}.`)}</p></article>`;let g=C=>{C.preventDefault();let T=new FormData(C.currentTarget);s(async()=>l(await $h(T,m,f)))},y=()=>{location.hash=E("declarations",m.withdrawn?t:a?.id??"")};return c`<article class="declaration">
    ${h}
    <p class="soft">${o("提交的内容将永久公开，请勿填写个人信息。","What you submit stays public permanently. Enter no personal data.")}</p>
    <form class="fields" hidden=${a!==null} onSubmit=${g}>
      <${bh} preset=${m} kind=${f} />
      <label>
        ${o("成员单位的密钥文件","The member's key file")}<input name="key" type="file" required />
        <small>${o("密钥仅在本机签名，不会上传。","The key signs in this browser, and never leaves it.")}</small>
      </label>
      <button disabled=${r}>${o("下一步","Review")}</button>
      ${i}
    </form>
    ${a&&c`<${yt} ...${a} sign=${()=>tt(a.envelope)} done=${y} back=${()=>l(null)} />`}
  </article>`}b();b();var Ai=({name:e,value:t,faults:n,isTried:r})=>{let s=t||r?n.get(e):void 0;return s?c`<small class="wrong" id="fault-${e}" data-fault=${e}>${s}</small>`:null};function nt({name:e,label:t,value:n,take:r,hint:s,as:i,options:a,faults:l,isTried:d}){let m=(n||d)&&l.has(e),u=f=>r(f.currentTarget.value),p={...i,name:e,"aria-invalid":m?"true":null,"aria-describedby":m?`fault-${e}`:null};return c`<label>
    <span>${t}</span>
    ${a?c`<select ...${p} value=${n} onChange=${u}>${a.map(([f,h,g])=>c`<option value=${f} selected=${f===n} disabled=${g}>${h}</option>`)}</select>`:c`<input ...${p} value=${n} onInput=${u} />`}
    ${s&&c`<small>${s}</small>`}
    <${Ai} name=${e} value=${n} faults=${l} isTried=${d} />
  </label>`}var bt=e=>t=>{let n=t.currentTarget,[r]=n.files??[];r&&e(r),n.value=""};var Mi=({payload:e})=>JSON.parse(e).body;function wh(e,t){let[{file:n,attempt:r},s]=S({file:null,attempt:0}),{value:i,check:a}=F(`${r} ${o("zh","en")} ${JSON.stringify(t)}`,async()=>n&&Pd(n,e,t)),l={same:o("文件与声明一致，未比对其中的数据。","This is the declared file. No figures were compared."),agrees:o("文件与声明一致，以下数据相符：","This is the declared file, and these figures match:"),changed:o("文件已被修改，或不是所声明的文件。","The file was changed, or is not the declared one."),differs:o("声明的数据与文件不一致。","The figures differ from the file."),outlasts:o("声明的有效期超出了文件的有效期。","The declaration outlasts its file."),subject:o("这是所声明的文件，但其中的对象与声明不同：","This is the declared file, but it has another subject:"),unreadable:o("这是所声明的文件，但无法读取其中的数据。","This is the declared file, but its figures cannot be read.")},d=c`<div class="noprint">
    <p class="fields"><label>
      ${o("比对文件（不会上传）","Compare a file (it is not uploaded)")}
      <input type="file" name="declared" onChange=${bt(u=>s({file:u,attempt:r+1}))} />
    </label></p>
    <div aria-live="polite">
      ${n&&!i&&(a?c`<p class="alarm">${o("无法读取文件。","The file cannot be read.")}</p>`:X())}
      ${i&&c`<div class=${["same","agrees"].includes(i.result)?"note":"alarm"} data-file=${i.result}>
        <p class="soft"><bdi>${n?.name}</bdi></p>
        <strong>${l[i.result]}</strong>
        ${i.details.map(u=>c`<p>${u}</p>`)}
      </div>`}
    </div>
  </div>`,m=i?.result==="differs"||i?.result==="outlasts";return{field:d,conflict:m?o("与文件不符","Contradicts its file"):null}}function vh({leaf:e,told:t,conflict:n}){let r=gc(Mi(e),t?.state),s=r==="valid"?n:null;return c`<div class=${r==="valid"&&!n?"noprint":""} data-state=${s?"conflict":r} data-online=${String(t!==null)}>
    <p class="big"><b>${s??Do()[r]}</b></p>
    <p class="soft">
      ${t?o("签名已验证，最新状态由本站提供。","The signatures are verified. This site supplied the current state."):o(`签名已验证，有效期按本机日期 ${Kn()} 判断。是否已被替代或撤回，需联网查询。`,`The signatures are verified, and this device's date is ${Kn()}. Only an online check shows whether it was replaced or withdrawn.`)}
    </p>
    ${r==="replaced"&&c`<p><a href=${E("declarations",t?.ended_by??"")}>${o("查看新声明","View its replacement")}</a></p>`}
  </div>`}function kh({leaf:e,names:t},n){let r=Mi(e),s=fo(n),i=d=>_(t?.get(d),d),l=(r.signers.some(({member:d})=>d===r.owner)?r.signers:[{member:r.owner,role:null},...r.signers]).map(({member:d,role:m})=>i(d)+(m?o(`（${ns(m)}）`,` (${ns(m)})`):""));return[[s.subject,r.subject],...r.figures.map(({name:d,value:m,unit:u})=>[Bt(n,d),c`<b>${u?Ir(m):m}</b> <bdi>${u}</bdi>`]),[s.note,r.note],[o("有效期","Validity"),Jn(r)],[o("声明方","Declared by"),i(r.owner)],[o("签署方","Signed by"),l.join(" · ")],[o("提交时间","Filed"),ne(e.time)],[s.about,r.about!==null&&c`<a href=${E("leaf",`${r.about}`)}>${r.about}</a>`],[o("原声明","Supersedes"),r.replaces&&c`<a href=${E("declarations",r.replaces)}><code>${r.replaces}</code></a>`],[o("文件哈希","File SHA-256"),r.digest&&c`<code>${r.digest}</code>`],[o("编号","ID"),c`<code>${e.id}</code>`]]}function jd(e){let{leaf:t,told:n,isSynthetic:r,children:s}=e,i=Mi(t),a=po().get(i.kind),{field:l,conflict:d}=wh(i,a),m=i.withdrawn?[]:go(i,a);return n?.duplicate_of&&m.push(c`<a href=${E("declarations",n.duplicate_of)}>${o("重复声明：同一文件此前已有声明。","Duplicate: this file was declared earlier.")}</a>`),c`<div class="declaration">
    <${vh} ...${e} conflict=${d} />
    <section class="sheet">
      ${r&&c`<${Xn} />`}
      <h1><span><bdi>${i.title}</bdi></span> <span>${_(a?.label,i.kind)}</span></h1>
      ${m.length>0&&c`<div class="alarm">${m.map(u=>c`<p data-finding><strong>${u}</strong></p>`)}</div>`}
      <dl class="facts">
        ${kh(e,a).map(([u,p])=>p&&c`<div data-fact data-mark="checked"><dt>${u}</dt><dd><bdi>${p}</bdi></dd></div>`)}
      </dl>
      ${s}
    </section>
    ${i.digest&&l}
  </div>`}function Ad({index:e,...t}){let{id:n,outcome:r}=t.leaf,{value:s}=F(n,async()=>de()?le(zn(n)):null);return r==="applied"?c`<${jd} ...${t} told=${s?.leaf===e?s:null} />`:c`<h2 data-state="forged"><${se} is="wrong" /> ${o("验证失败：账本已拒绝此声明","Invalid: the ledger rejected this declaration")}</h2>`}function Md(e,t){(e?.id!==t||e.type!=="declaration.file"||e.outcome!=="applied")&&Ne("leaf","the entry is not that of this declaration")}async function xh(e){let{policy:t}=await Zt(),n=(await(await Jt(`${zn(e)}/code`,"text/plain")).text()).trim(),r=await Xt(s=>Qn(n,t,s));return Qt(r),Md(r.leaf,e),n}function Sh({id:e,leaf:t}){let{value:n,check:r,problem:s}=F(e,()=>xh(e));return s?.status===404?c`<p class="note" data-no-code>
      ${o("内容超出二维码容量。","This declaration is too long for a QR code.")}${" "}
      <a href=${E("leaf",`${t}`)}>${o("可保存回执用于离线验证。","Its receipt also verifies offline.")}</a>
    </p>`:n?c`<figure>
    <${ut} text=${Fr(n,no("",de()))} title=${o("声明的二维码","QR code of the declaration")} />
    <figcaption>
      <p lang="zh">在任一记账单位网站的“证书验真”页面扫码，离线也可验证。</p>
      <p lang="en">Scan it on the page “Verify a certificate” of any member, even without a network.</p>
    </figcaption>
  </figure>`:Bn({check:r,problem:s})??X()}async function Th(e){let t=await le(zn(e)),{leaf:n}=await ht(t.leaf);return Md(n,e),{leaf:n,told:t}}function Id({id:e}){let t=be(),n=Yn(),{value:r,check:s,problem:i}=F(e,()=>Th(e));if(!r)return Ze({check:s,problem:i});let{told:a}=r;return c`<article class="declaration">
    <${jd} ...${r} names=${t} isSynthetic=${n}><${Sh} ...${a} id=${e} /><//>
    <p class="below">
      <button onClick=${()=>print()}>${o("打印","Print")}</button>
      ${fc(a.state)&&c`<a class="button quiet" href=${E("declarations","withdraw",e)}>${o("撤回","Withdraw")}</a>`}
      <a href=${E("leaf",`${a.leaf}`)}>${o("账本记录与回执","Ledger entry and receipt")}</a>
    </p>
  </article>`}var Ch=30,Oh=["id","kind","owner","subject","title","note","from","until","state","digest"].map(e=>({name:e,plain:t=>t[e]}));function Rh(e){let t=Object.fromEntries(["q","kind","owner","state","digest"].map(l=>[l,e.get(l)])),[n,r]=S(Ch),{value:s,check:i,problem:a}=F(`declarations ${e}`,()=>uc(t,n),n);return{rows:s?.data??[],isDone:s!==null,more:s?.next?()=>r(n*2):null,all:()=>Mr(t),problem:Bn({check:i,problem:a})}}function Ph({query:e}){let t=be(),n=po(),r=Rh(e),s=[{name:"kind",title:o("类型","Kind"),options:[...n].map(([d,{label:m}])=>[d,_(m)])},{name:"owner",title:o("声明方","Declared by"),options:tc(t)},{name:"state",title:o("状态","State"),options:Object.entries(Do())}],i=d=>({link:E("declarations",d.id),title:c`<bdi>${d.title}</bdi>`,amount:Do()[d.state],below:[_(n.get(d.kind)?.label,d.kind),_(t.get(d.owner),d.owner),Se(d.time),...d.duplicate_of?[o("重复声明","Duplicate")]:[],...go(d,n.get(d.kind)).slice(0,1)].join(" · "),isOff:d.state!=="valid"}),a=d=>{location.hash=It("q",Ae(d)("q"))},l=o("搜索声明","Search declarations");return c`<article class="declared">
    <h1>${o("声明公示","Declarations")}</h1>
    <p class="soft">
      ${o("成员单位在此发布产品碳足迹、低碳标识、排放目标等声明。账本记录签署方，不对内容作担保。","Members publish product footprints, labels, targets and other statements here. The ledger records who signed, and does not vouch for the content.")}
    </p>
    <form class="search" role="search" aria-label=${l} onSubmit=${a}>
      <input key=${e.get("q")} name="q" type="search" aria-label=${l} defaultValue=${e.get("q")??""} placeholder=${o("名称、产品、场所…","Title, product, place…")} />
      <button>${o("搜索","Search")}</button>
    </form>
    <${sc} filters=${s} query=${e} />
    <${qn} name="declarations" fields=${Oh} list=${r} row=${i} />
    <p class="below">
      <a class="button quiet" href=${E("declarations","new","target")}>${o("发布排放目标","Declare a target")}</a>
      <a class="button quiet" href=${E("declarations","new","monthly-report")}>${o("发布月报","Declare a monthly report")}</a>
    </p>
  </article>`}function _d(e){let[t,n,r]=e.rest;return t==="new"&&n?c`<${ji} action=${n} target=${r} />`:t==="withdraw"&&n?c`<${ji} action="withdraw" target=${n} />`:t?c`<${Id} id=${t.toLowerCase()} />`:c`<${Ph} ...${e} />`}b();b();b();function Vd(e,t){let n=e.trim(),r=t.filter(({name:s})=>[s.zh,s.en].includes(n));return n&&r.length===1&&r[0]?r[0].member:n}var Dd=e=>e.flatMap(({member:t,name:n,roles:r})=>{let s=r.filter(({role:a})=>a==="verifier").map(({scope:a})=>a);if(!s.length)return[];let i=_(n,t);return s.some(a=>a.includes("inventory"))?[[t,i]]:[[t,o(`${i}（没有核查清单的角色 verifier:inventory）`,`${i} (lacks the role verifier:inventory)`),!0]]});b();var Bo=({id:e})=>c`<p class="note" role="status" data-corrected>
    ${o("此清单有误，已被更正。","This inventory was wrong and has been corrected.")}${" "}
    <a href=${E("inventory",e)}>${o("查看更正后的清单","View the corrected inventory")}</a>
  </p>`;function Nd({id:e}){let{value:t}=oe(`v1/inventories/${e}`);return t?.replaced_by?c`<${Bo} id=${t.replaced_by} />`:null}var Ed=({id:e})=>de()?c`<p>
        ${o("本证明打印后，清单可能已更正。","It may have been corrected since the sheet was printed.")}${" "}
        <a href=${E("inventory",e)}>${o("查看最新状态","View current status")}</a>
      </p>`:null;b();b();var Fd=()=>{let e=Number(ue(Date.now()).slice(0,4))-1;return{account:"",title:"",kind:"place",region:"",from:`${e}-01-01`,to:`${e}-12-31`,people:"",boundary:"",left_out:"",lines:[],cuts:[],verifier:"",report:"",replaces:""}},Ii=60,_i=8,jh=366,Bd=864e5,rs=3,Ah=e=>new TextEncoder().encode(e).length,os=e=>e.trim()||null;function ss({source:e,what:t,unit:n,amount:r,factor:s,from:i}){let[a,l]=[mi(r,n),ro(s,n)];return a&&l?{source:e,what:t.trim(),unit:n,amount:a,factor:l,from:i.trim()}:null}var Di=e=>q(e.flatMap(t=>ss(t)??[]).map($t)),Mh={place:[1e3,2e8],event:[1e3,1e10],company:[1e3,1e11]};function Wd({kind:e,from:t,to:n,lines:r}){let[s,[i,a]]=[Number(Di(r))/((Date.parse(n)-Date.parse(t))/Bd+1),Mh[e]];return s>0&&s<i?o("合计明显偏小：每天不到 1 公斤。请核对单位（度还是万度）和时段。","The total is unusually small: less than 1 kg a day. Check the units (kWh or MWh) and the period."):s>a?o(`合计明显偏大：每天超过 ${a/1e6} 吨。请核对单位，以及是否把表的读数当成了用量。`,`The total is unusually large: more than ${a/1e6} t a day. Check the units, and that no meter reading counts as an amount.`):""}var Ih=999999999;function is({people:e}){let t=Number(oo(e,0)??0);return t>0&&t<=Ih?t:null}var Vi=class{faults=new Map;fault(t,n){this.faults.has(t)||this.faults.set(t,n)}text(t,n,r,s=!0){/[\0-\x1f\x7f]/.test(n)&&this.fault(t,o("请勿换行","Use a single line")),s&&!n.trim()&&this.fault(t,o("请填写","Required")),Ah(n.trim())>r&&this.fault(t,o(`内容过长，最多约 ${Math.floor(r/3)} 个汉字`,`Too long: at most ${r} characters`))}pattern(t,n,r,s){n&&!r.test(n)&&this.fault(t,s)}};function _h(e,{from:t,to:n}){let r=(Date.parse(n)-Date.parse(t))/Bd+1;t||e.fault("from",o("请选择开始日期","Choose a start date")),n||e.fault("to",o("请选择结束日期","Choose an end date")),r<1&&e.fault("to",o("结束日期不能早于开始日期","The end date is before the start date")),r>jh&&e.fault("to",o("最长一年","The period cannot exceed one year")),n>ue(Date.now()).slice(0,10)&&e.fault("to",o("不能晚于今天","The date cannot be in the future"))}var Ld=(e,t)=>/[,，]/.test(e)?o("小数点请写成“.”","Enter a decimal point, not a comma"):t?o(`请填数字，最多 ${t} 位小数`,`Enter a number with at most ${t} decimals`):o("请填数字，不带小数","Enter a whole number");function Vh(e,t,n){let r=l=>`lines.${n}.${l}`,{name:s,one:i=s,digits:a}=Me(t.unit);e.text(r("what"),t.what,128),e.text(r("unit"),t.unit,32),t.source==="power"&&t.unit!=="Wh"&&e.fault(r("unit"),o("用电以度计","Power is in kWh")),e.text(r("from"),t.from,128),mi(t.amount,t.unit)===null&&e.fault(r("amount"),t.amount?Ld(t.amount,a):o("请填用量","Enter the amount")),ro(t.factor,t.unit)===null&&e.fault(r("factor"),t.factor?Ld(t.factor,9-a):o(`每${i}排放多少千克？`,`How many kilograms for each ${i}?`))}function qd(e){let t=new Vi,n=Hl(e.region.trim());return t.text("title",e.title,128),t.text("region",e.region,64),t.pattern("region",n,/^(\d{6}|[A-Z]{2})$/,o("请填地名或六位代码","Enter the name of a place in China, its six digits, or a code such as GB")),_h(t,e),e.people.trim()&&!is(e)&&t.fault("people",o("请填整数","Enter a whole number")),t.text("account",e.account,32),t.pattern("account",e.account.trim(),/^([0-9a-f]{32}|[a-z][a-z0-9-]{1,31})$/,o("成员的简称，或场所账户的 32 位编号","A member's short name, or a venue's 32-digit account ID")),t.text("boundary",e.boundary,512),t.text("left_out",e.left_out,512,!1),t.pattern("verifier",e.verifier.trim(),/^[a-z][a-z0-9-]{1,31}$/,o("核查机构的简称","The short name of a member")),t.pattern("report",e.report.trim(),/^[0-9a-f]{64}$/,o("64 位哈希","A digest has 64 digits")),t.pattern("replaces",e.replaces.trim(),/^[0-9a-f]{32}$/,o("清单编号有 32 位","An inventory has 32 digits")),e.lines.length||t.fault("lines",o("请至少添加一项排放","Add at least one source")),e.lines.length>Ii&&t.fault("lines",o(`最多 ${Ii} 项，请合并一些`,`At most ${Ii} lines: please combine some`)),e.lines.forEach((r,s)=>Vh(t,r,s)),e.cuts.length>_i&&t.fault("cuts",o(`最多 ${_i} 项`,`There can be ${_i} at most`)),e.cuts.forEach(({what:r,kilos:s},i)=>{t.text(`cuts.${i}.what`,r,128),oo(s,rs)===null&&t.fault(`cuts.${i}.kilos`,o("请填多少千克，最多 3 位小数","How many kilograms, with at most 3 decimals?"))}),{body:t.faults.size?null:Dh(e,n),faults:t.faults}}var Dh=(e,t)=>({account:e.account.trim(),title:e.title.trim(),kind:e.kind,region:t,from:e.from,to:e.to,people:is(e),boundary:e.boundary.trim(),left_out:os(e.left_out),lines:e.lines.flatMap(n=>ss(n)??[]),cuts:e.cuts.map(({what:n,kilos:r})=>({what:n.trim(),grams:oo(r,rs)??"0"})),verifier:os(e.verifier),report:os(e.report),replaces:os(e.replaces),instruction:null});var Ud=(e,t)=>({account:t.account,title:t.title,kind:t.kind,region:t.region,from:t.from,to:t.to,people:t.people===null?"":`${t.people}`,boundary:t.boundary,left_out:t.left_out??"",lines:t.lines.map(n=>({...n,amount:Dt(n.amount,Me(n.unit).digits),factor:Sn(n.factor,n.unit)})),cuts:t.cuts.map(({what:n,grams:r})=>({what:n,kilos:Dt(r,rs)})),verifier:t.verifier??"",report:"",replaces:e});b();var Ni=36e5,Nh=168*Ni-Ni;async function Eh(e,t){let{key:n,ledger:r}=await Zr(e,t.account);return{said:JSON.stringify(t),command:Ee(r,"inventory.file",t,t.verifier?Nh:Ni),key:n}}var Hd=(e,t)=>et(e,"application/json",t),Lh=({verifier:e,envelope:t})=>c`<div class="note" role="status">
    <p><b>${o("您已签署。还要核查机构签署，清单才会记入账本。","You have signed. The inventory enters the ledger once the verifier has signed, too.")}</b></p>
    <p>${o(`请保存文件并发给${e}，对方在六天内打开这个网页签署：`,`Save the file and send it to ${e}, who signs it within six days on this page:`)} <a href=${E("inventories","sign")}>${de()}${E("inventories","sign")}</a></p>
    <p><button onClick=${()=>Hd("inventory-signed.json",t)}>${o("保存已签署的文件","Save the signed file")}</button></p>
  </div>`;function zd({body:e,verifier:t,tried:n,filed:r}){let{isBusy:s,run:i,fault:a}=H(),[l,d]=S(null),[m,u]=S({said:"",envelope:""}),p=JSON.stringify(e),f=bt(g=>e&&i(async()=>d(await Eh(g,e)))),h=()=>e?Hd("inventory.json",`${JSON.stringify(e,null,2)}
`):n();if(l&&e&&l.said===p){let{command:g,key:y}=l,C=Le(g,y),T=()=>d(null);if(e.verifier){let M=async()=>u({said:p,envelope:C});return c`<${yt} says=${Cn(e)} text=${g.text} label=${o("签署并交核查机构","Sign for verification")} sign=${M} done=${T} back=${T} />`}let R=()=>{T(),r(),location.hash=E("inventory",g.id)};return c`<${yt} says=${Cn(e)} text=${g.text} sign=${()=>tt(C)} done=${R} back=${T} />`}return c`<section>
    <h2>${o("提交","Submit")}</h2>
    ${e?.verifier&&m.said===p&&c`<${Lh} verifier=${t} envelope=${m.envelope} />`}
    <p>${o("密钥只在这个浏览器里签名，不会发送出去。","The key signs in this browser, and never leaves it.")}</p>
    <p class="buttons">
      ${e?c`<label class="file"><span class="button">${s?o("正在读取…","Reading…"):o("选择密钥文件并签署","Choose a key file and sign")}</span><input type="file" name="key" accept=".key,.pem" disabled=${s} onChange=${f} /></label>`:c`<button type="button" data-check onClick=${n}>${o("签署","Sign")}</button>`}
      <button type="button" class="quiet" data-save onClick=${h}>${o("保存为文件","Save as a file")}</button>
    </p>
    <p class="soft">${o("存下的文件也可以用命令提交：","The file can also be filed with: ")}<code>tanji inventory file inventory.json</code></p>
    ${a}
  </section>`}b();b();b();b();var Ei=/电动|新能源|electric/i,Kd=/生物|bio/i,Gd=[{row:"power",words:/电|electric|\bpower\b/i,kinds:["power"],unlike:/光伏|太阳能|发电|上网|售电|电池|蓄电|电话|电子|solar|photovolta|generat|batter/i},{row:"gas",words:/天然气|燃气|用气|(?<![一-龥])气量|\bgas\b/i,kinds:["cubic"],unlike:/液化|压缩|沼气|煤气|\b[lc]ng\b|biogas|petroleum|liquefied|compressed/i},{row:"lpg",words:/液化(石油)?气|\blpg\b|petroleum gas|propane/i,kinds:["mass"]},{row:"petrol",words:/汽油|\bpetrol\b|gasoline/i,kinds:["litres"],unlike:Kd},{row:"diesel",words:/柴油|diesel/i,kinds:["litres"],unlike:Kd},{row:"heat",words:/供热|热力|热量|采暖|供暖|\bheat(ing)?\b/i,kinds:["heat"]},{row:"flight",words:/航班|飞机|航空|\bflights?\b/i,kinds:["passengers"],unlike:/国际|international|haul/i},{row:"rail",words:/火车|高铁|铁路|动车|\b(rail|trains?)\b/i,kinds:["passengers"]},{row:"coach",words:/大巴|客车|巴士|\bcoach(es)?\b/i,kinds:["passengers"],unlike:Ei},{row:"hired-coach",words:/大巴|客车|巴士|包车|\bcoach(es)?\b/i,kinds:["vehicles"],unlike:Ei},{row:"car",words:/小汽车|轿车|私家车|自驾|\bcars?\b/i,kinds:["vehicles","distance"],unlike:Ei},{row:"hotel",words:/酒店|宾馆|住宿|间夜|\bhotels?\b|room.?nights?/i,kinds:["nights"]},{row:"clothes",words:/服装|衣服|队服|T恤|\bcloth(es|ing)\b|\bt?-?shirts?\b/i,kinds:["mass"]},{row:"paper",words:/纸|\bpaper\b/i,kinds:["mass"]},{row:"landfill",words:/填埋|landfill/i,kinds:["mass"]},{row:"burnt",words:/焚烧|incinerat|\bburnt\b/i,kinds:["mass"]}],Fh=/垃圾|废|回收|\bwaste\b|rubbish|garbage|recycl/i,Jd=["landfill","burnt"];function Li(e){let t=Gd.filter(({words:r,unlike:s})=>r.test(e)&&!s?.test(e)).map(({row:r})=>r);if(!Fh.test(e))return t;let n=t.filter(r=>Jd.includes(r));return n.length?n:Jd}var Fi=e=>Gd.find(t=>t.row===e)?.kinds??[];b();var Wi=[["power",1000n,"度|kWh|度电|千瓦[·.小]?时|kw[·. ]h"],["power",10n**7n,"万度|10,000 kWh"],["power",10n**6n,"兆瓦时|MWh"],["power",10n**9n,"吉瓦时|GWh"],["power",10n**11n,"亿度|100 GWh"],["power",1n,"瓦时|Wh"],["heat",10n**6n,"吉焦|GJ"],["heat",1000n,"兆焦|MJ"],["heat",1n,"千焦|kJ"],["litres",1000n,"升|L|公升|lit(?:re|er)s?"],["litres",10n**6n,"千升|kL"],["litres",1n,"毫升|mL"],["cubic",1000n,"立方米|m³|立方|标准?立方米|标?方|n?m3|cubic met(?:re|er)s?"],["cubic",10n**7n,"万立方米|10,000 m³"],["mass",1000n,"千克|kg|公斤|kgs|kilo(?:gram)?s?"],["mass",10n**6n,"吨|t|公吨|tonnes?|metric tons?"],["mass",500n,"斤|jin|市斤"],["mass",1n,"克|g|grams?"],["passengers",1000n,"人公里|passenger-km|人[·.]?(?:公里|千米)|pkm|(?:passenger|person)[- .·]?(?:km|kilomet(?:re|er)s?)"],["vehicles",1000n,"车公里|km driven|车[·.]?(?:公里|千米)|vkm|vehicle[- .·]?(?:km|kilomet(?:re|er)s?)"],["distance",1000n,"公里|km|千米|kilomet(?:re|er)s?"],["nights",1n,"间夜|room nights|间·夜|间晚|room[- ]?nights?"],["pieces",1n,"个|pieces|[只件张份套瓶台辆]|pcs"],["money",1n,"元|yuan|人民币|港元|rmb|cny|usd|gbp|eur|hkd|[¥$£€]"]],Bh={千:1000n,万:10000n,百万:10n**6n,亿:10n**8n},Bi=RegExp(`(?:(?<=^|[([/:])|(?<=[\\s,;、_量电气油耗-])(?![a-z]\\b)|(?<=\\p{sc=Han})(?=[a-z]\\w|万|亿))(百万|千|万|亿)?? ?(?:${Wi.map(([,,e])=>`(${e})`).join("|")})(?=$|[\\s)\\],;、数])`,"giu"),Wh=/[十百千万亿](?!\p{sc=Han})|thousand|million|\bper\b|\b1?,?000s?\b|(\d|\b[kmg]) ?¤|10\^/iu,Xd=e=>Wi.filter(([t])=>e.includes(t)).map(([t,n,r])=>({kind:t,size:n,name:o(...r.split("|"))})),qi=e=>({name:e,kind:null,size:0n});function an(e){return Wh.test(e.replace(Bi,"¤"))?[qi(e)]:[...e.matchAll(Bi)].map(([t,n="",...r])=>{let[s=null,i=0n]=Wi[r.findIndex(Boolean)]??[];return{name:t.trim(),kind:s,size:i*(Bh[n]??1n)}})}var as=e=>e!==""&&e.replace(Bi,"")==="",Wt=6,Wo=10n**BigInt(Wt);function wt(e,t){let[,n="",r=""]=/^'?([+-]?[\d.,](?:[\d.,]|[ '’](?=\d))*(?:e[+-]?\d+)?)\s*(.*)$/i.exec(e)??[],s=t==="."?n:n.replace(/[.,]/g,u=>u==="."?",":"."),i=/e/i.test(s)?Number(s).toFixed(Wt):s,[,a,l="",d=""]=/^([+-]?)([1-9]\d{0,2}(?:[, '’]\d{3})+|\d*)(?:\.(\d*))?$/.exec(i)??[];if(!l&&!d||r&&!as(r))return null;let m=BigInt(l.replace(/\D/g,"")+d.slice(0,Wt).padEnd(Wt,"0"))+(Number(d[Wt]??0)>=5?1n:0n);return{value:a==="-"?-m:m,unit:r}}var Yd=(e,t,n)=>Date.UTC(e,t-1,n)/864e5,Ui=e=>e.length?[Math.min(...e.flat()),Math.max(...e.flat())]:null,qh="jan(?:uary)? feb(?:ruary)? mar(?:ch)? apr(?:il)? may june? july? aug(?:ust)? sep(?:t|tember)? oct(?:ober)? nov(?:ember)? dec(?:ember)?".split(" "),Uh=RegExp(`\\b(?:(\\d\\d?)[ -])?(?:(${qh.join(")|(")}))\\b(?!=)(?:[ .]+(\\d\\d?),)?(?:[ .-]+(?:20)?(\\d\\d)\\b)?`,"gi");function Qd(e,t){let r=[...e.replace(/\b(\d\d?)[-/.](\d\d?)[-/.](20\d\d)\b/g,(s,i,a,l)=>`${a>12?"":`${l}-${a}-${i}`} ${i>12?"":`${l}-${i}-${a}`}`).replace(/(?<![\d年])(?:(\d\d)年)?(\d\d?)月/g,(s,i,a)=>` ${i?`20${i}`:t(Number(a))}年${a}月`).replace(Uh,(s,i,...a)=>{let l=a.findIndex(Boolean)+1;return`${a[13]?`20${a[13]}`:t(l)}-${l}-${i??a[12]??""}`}).matchAll(/(?<![\d.])(20\d\d)(?:[-/.年] ?(1[0-2]|0?[1-9])(?!\d)(?:[-/.月](\d\d?))?|(1[0-2]|0[1-9])(\d\d)?)?(?!\d)/g)];return Ui(r.map(([,s,i,a,l=i,d=a])=>[Yd(Number(s),Number(l??1),Number(d??1)),Yd(Number(s),Number(l??12)+(d?0:1),Number(d??0))]))}b();var Fe={megabytes:20,unpacked:5e7,sheets:40,rows:1e5,columns:200,cells:2e6};function Hh(e){let t=e.slice(0,200).normalize("NFKC").replace(/\p{Cf}/gu,"").replace(/\s+/g," ").replace("−","-").replace(/(?<=\d)。(?=\d)/,".").trim();return/^(\p{sc=Han} )+\p{sc=Han}$/u.test(t)?t.replaceAll(" ",""):t}async function nm(e){let t=(m,u,p)=>{throw new Error(o(`最多 ${k(m)} ${u}，请分成几个文件。`,`A file can have ${k(m)} ${p} at most: split it into several.`))};if(e.size>Fe.megabytes*1e6&&t(Fe.megabytes,"MB","MB"),/^(%PDF|<|\x89PNG|\xff\xd8|\xd0\xcf.\xe0)/.test(String.fromCharCode(...new Uint8Array(await e.slice(0,4).arrayBuffer()))))throw new Error(o("无法读取 PDF、图片、网页、XLS 和加密文件。请另存为 XLSX 或 CSV，或复制后粘贴。","PDF, pictures, HTML, XLS and encrypted files cannot be read. Save the table as XLSX or CSV, or paste it."));let n=await uo(e,Fe.unpacked);n.length>Fe.sheets&&t(Fe.sheets,"个工作表","sheets");let r=[],[s,i,a,l]=[0,0,0,0];for(let m of n)(s+=await m.estimateRows(Fe.rows))>Fe.rows&&t(Fe.rows,"行","rows");let d=(m,u)=>++i>Fe.rows?t(Fe.rows,"行","rows"):(a+=u.split("<c").length)<=Fe.cells||t(Fe.cells,"个单元格","cells");for(let m of n){let u=[];for await(let{line:p,cells:f}of m.rows(d))f.slice(Fe.columns).some(Boolean)&&t(Fe.columns,"列","columns"),(l+=f.length)>Fe.cells&&t(Fe.cells,"个单元格","cells"),u.push({line:p,cells:f.slice(0,Fe.columns).map(Hh)});u.some(({cells:p})=>p.some(f=>/\d/.test(f)))&&r.push({name:m.name,rows:u.filter(({cells:p})=>ho(p))})}if(!r.length)throw new Error(o("表里没有数字。每一项请写明内容、用量和单位，例如“外购电 310 度”。","The table has no numbers. Each item needs its name, amount and unit, such as “Electricity 310 kWh”."));return r}var ln=/用量|数量|消耗|消费量|电量|气量|amount|usage|quantity|consum|\bused\b/i,Zd=/^(年|月|日|年度|年份|月份|年月|期间|账期|year|month|day|period)$|(日期|时间|年月|月份|周期)$|\b(date|time)$/i,em=/^([电水气]表|meter)$|[表户房铺室]号|表计|示数类型|\bmeter (no\.?|number|id|name)/i,tm=/倍率|multipl/i,zi=/^(计量)?单位$|^units?$/i,zh=/备注|说明|\b(notes?|remarks?|comments?)\b/i,Kh=/^(序号|no\.?|#|id)$|编号|电话|手机|phone|人数|面积|天数|[率比%]\)?$|因[数子]|\b(people|area|days|factor)\b/i,Ki=/读数|示数|表底|抄表(?!电量)|止码|起码|reading/i,Ji=/上[期月次]|起|期初|previous|start|last|opening/i,Gi=/(?<![消耗])费用?(合计|总计)?($| ?\()|[价款额税]($| ?\()|[元¥$£€]\/|支出|成本|\b(cost|price|charge|tax|paid)/i,Uo=(e="")=>/^([-–—/]*|无|n\/?a)$/i.test(e),qo=(e="")=>!!(wt(e,".")??wt(e,",")),ho=(e=[])=>e.filter(Boolean).length;function Hi(e){let t=e.filter(qo).map(Number),n=t.every((s,i)=>!i||Math.abs(s-(t[i-1]??0))===1),r=t.every(s=>s>2e3&&s<2100)&&(t.length>1||e.some(s=>zi.test(s)));return!t.length||n&&(r||t.length>5)&&!e.some(as)}function Jh(e){let t=Math.max(0,...e.filter(d=>!Hi(d)).map(ho)),n=e.findIndex(d=>!Hi(d)&&(ho(d)>2||!/([户编账表]号|\b(no\.?|number|id)|:)$/i.test(d[0]??""))),r=e.slice(0,Math.max(n,0)).map(d=>Hi(d)&&!d.some(m=>/^[^(]*:|^n\/?a$/i.test(m))?ho(d)+Number(ln.test(d.join()))/2:0),s=Math.max(0,...r);if(s<Math.min(t,2)||!s)return[0,0];let i=d=>d<n&&(r[d-1]??0)>=2&&(e[d]??[]).every((m,u)=>u>(e[d-1]??[]).findIndex(Boolean)||!m||m===e[d-1]?.[u]||zi.test(m)),[a,l]=[r.indexOf(s),r.indexOf(s)+1];for(;i(a);)a-=1;for(;i(l);)l+=1;return[a,l]}function om(e,t,n){let r=n.mark??".",s=e.rows.every(({cells:O})=>ho(O)<2)?e.rows.map(({line:O,cells:L})=>({line:O,cells:L.join("").split(" ")})):e.rows,[i,a]=Jh(s.slice(0,100).map(({cells:O})=>O)),l=s.slice(i,a).map(({cells:O})=>O),d=s.slice(a).filter(({cells:O})=>!l.some(L=>L.join()===O.join())),m=O=>new Date(O*864e5).getUTCFullYear(),u=0,p=O=>Qd(O,L=>u||m(t[L>new Date(t[0]*864e5).getUTCMonth()?0:1])),f=O=>({name:O,sources:Li(O),units:an(O),span:p(O.replace(/^(1[0-2]|\d)$/,"$1月"))}),h=f([e.name,...s.slice(0,i).flatMap(({cells:O})=>O)].filter(Boolean).join(" "));h.span?.[0]===h.span?.[1]&&(h.span=null),h.span&&m(h.span[0])===m(h.span[1])&&/20\d\d(年|\b(?![-/.]))/.test(h.name)&&(u=m(h.span[0]));let g=Array.from({length:d.reduce((O,{cells:L})=>Math.max(O,L.findLastIndex(Boolean)+1),l[0]?.length??0)},(O,L)=>{let U=f([...new Set(l.map((B,j)=>B[L]||l[j+1]?.[L]&&B.slice(0,L).findLast(Boolean)))].filter(Boolean).join(" ")),fe=d.length>2&&/^\d{8,}$/.test(d[0]?.cells[L]??"")&&d.every(({cells:B})=>B[L]===d[0]?.cells[L])||[Zd,em,tm,Kh,Gi].some(B=>B.test(U.name))||U.units[0]?.kind==="money",ge=!d.some(({cells:B})=>qo(B[L]))&&(fe||!(ln.test(U.name)||U.units.length)||!d.some(({cells:B})=>/\d/.test(B[L]??"")))?"text":fe?"aside":Ki.test(U.name)?Ji.test(U.name)?"opening":"reading":"amount";return{...U,at:L,role:n[`role ${L}`]??ge}}),y=O=>g.filter(({name:L})=>O.test(L)),[C,[T],R]=[y(Zd),y(zi),y(zh).map(({at:O})=>O)],M=d.map(({line:O,cells:L})=>{let U=L.filter((v,A)=>v&&!qo(v)&&A!==T?.at&&(!R.includes(A)||/^([合总小]计|(sub)?total)$/i.test(v))),we=C.map(({at:v,name:A})=>(L[v]??"").replace(/^4\d{4}$/,N=>Ti(Number(N))).replace(/^\d\d?$/,/月|month/i.test(A)?"$&月":"")),fe=C.length?we:U;u=Number(/^20\d\d(?=年|$)/.exec(fe.find(Boolean)??"")?.[0]??u);let K=fe.flatMap(v=>[p(v)].filter(A=>A!==null)),[ge,B]=[U.join(" "),L[T?.at??-1]??""],j=[...an(ge.replace(/(^| )M3\b/,"")),...Uo(B)?[]:as(B)?an(B):[qi(B)]];return{line:O,cells:[...L],name:ge,sources:Li(ge),units:j,span:K.find(([v,A])=>A-v>26&&A-v<32)??Ui(K)}}),D=M.flatMap(({cells:O})=>g.flatMap(({at:L,role:U})=>/[.,]/.test(O[L]??"")&&/amount|opening|reading/.test(U)?O[L]??"":[])),I=(O,L)=>D.find(U=>wt(U,O)&&!wt(U,L)),$=D.find(O=>wt(O,".")&&wt(O,",")),w=I(",","."),x=w||!I(".",",")?$??w:void 0,V=({cells:O})=>l.length>0&&l.every(L=>ho(O.slice(L.length))>0)&&/(^|\t)\d{1,3}\t\d+(\.\d+)?(\t|$)/.test(O.join("	"));for(let O of M.filter(V))O.cells=O.cells.map((L,U)=>g[U]?.role==="amount"?`${O.cells.slice(U).join()} ?`:L);return Gh({title:h,columns:g,rows:M},y(em),y(tm),r),{title:h,columns:g,rows:M,unclear:x}}function Gh({columns:e,rows:t},n,r,s){let[i,a,l]=[e.length,e.filter(({role:u})=>u==="opening"),e.filter(({role:u})=>u==="reading")],d=t.every(({span:u})=>u)?[...t].sort((u,p)=>(u.span?.[1]??0)-(p.span?.[1]??0)):t,m=new Map(t.map(u=>[u,u.span?.[1]]));for(let[u,p]of l.entries()){let f=T=>T.length===l.length?T[u]:T.findLast(({at:R})=>R<p.at)??T[0],[h,g,y]=[f(a),f(r),i+p.at];e.push({...p,at:y,role:"computed",name:o(`${p.name}之差`,`Difference of ${p.name}`)});let C=new Map;for(let T of d.filter(({cells:R})=>!Uo(R[p.at]))){let R=[T.sources,...n.map(V=>T.cells[V.at])].join(),M=h?T:C.get(R);C.set(R,T);let D=[M?.cells[(h??p).at]??"",T.cells[p.at]??"",g?T.cells[g.at]??"":"1"],[I,$,w]=D.map(V=>wt(V,s)?.value),x=I!==void 0&&$!==void 0&&w&&$>=I;T.cells[y]=M?x?Dt(($-I)*w/Wo,Wt).replace(".",s):`${D[0]} → ${D[1]}${g?` × ${D[2]}`:""}`:"0",!h&&M&&T.span&&(T.span=[m.get(M)??T.span[0],T.span[1]])}}}var Yh=[[/无功|reactive|kvar/i,"无功电量","reactive energy"],[/反向|上网|光伏|发电(?!机)|售电|feed.?in|export|solar|generated/i,"上网或自发电量","fed in or generated"],[/供热量|售热|外供/,"可能是对外供出的量","may have been supplied to others"],[/累计|cumulat|running|to.date|\bytd\b/i,"累计数","a running total"],[/其中|分表|of which|thereof|sub.?meter/i,"已含在其他数里","part of another amount"],[/[平日月人]均|最[大小高低]|需量|average|\b(mean|max|min|demand)\b/i,"平均值或极值","an average or an extreme"],[/去年|上[年月期]|同期|同比|环比|计划|预算|定额|last year|previous|budget|\bplan(ned)?\b/i,"不是本期实际用量","not the use of this period"]],Ho=/[合总小共] ?计|总($|[ )表量用电和])|季度|[全半]年|\b((sub)?total|sum|q[1-4])\b/i,Xi=({name:e})=>Yh.flatMap(([t,n,r])=>t.test(e)?o(n,r):[])[0]??"";function Yi({span:e},[t,n]){return e&&(e[1]<t||e[0]>n)?o("不在清单时段内","outside the period"):e&&(e[0]<t-1||e[1]>n+1)?o("有一部分不在清单时段内","partly outside the period"):""}function Xh(e,[t,n]){let r=e.map(({span:a})=>a).filter(a=>a!==null),s=a=>new Date(a*864e5).toISOString().slice(0,7);return cn(Array.from({length:r.length&&Math.min(n-t+1,366)},(a,l)=>t+l),s).filter(a=>!r.some(([l,d])=>l<=(a.at(-1)??0)&&d>=(a[0]??0))).map(([a=0])=>s(a))}function cn(e,t){let n=new Map;for(let r of e)n.get(t(r))?.push(r)||n.set(t(r),[r]);return[...n.values()]}function rm(e,t){let n=({span:a},l)=>!a||!l?.span||a[0]<=l.span[0]&&a[1]>=l.span[1],r=e.filter(a=>t(a)>0n),[s=[],i=[]]=[r,[...r].reverse()].map(a=>{let[l,d,m]=[[],[],new Map([[0n,0]])],u=0n;for(let p of a){let f=m.get(u-t(p))??d.length;d.length-f>1&&n(p,d[f])&&n(p,d.at(-1))?l.push(p):m.set(u+=t(p),d.push(p))}return[...l,...d.filter(p=>d.length>2&&t(p)*2n===u&&n(p,d[0])&&n(p,d.at(-1)))]});return q(i.map(t))>q(s.map(t))?i:s}function Qh({title:e,columns:t,rows:n},r,s,i){let a=new Map,l=($,w)=>$.forEach(x=>a.get(x)||a.set(x,w(x)||"")),d=$=>$.filter(w=>!a.get(w)),m=($,w)=>q(w.map(x=>q($.map(V=>i(V,x))))),[u,p,f,h]=[o("未识别出排放源","names no known source"),o("等于其他几项之和","equals the sum of others"),o("表的读数","meter readings"),o("不是用量","not an amount")];l(t,({role:$})=>/opening|reading/.test($)?f:/text|aside/.test($)&&h);let[g,y]=[d(t).some(({sources:$})=>$.length),d(t).some(({name:$})=>ln.test($))];l(t,$=>Xi($)||Yi($,r)||n.every(w=>/^0?$/.test(w.cells[$.at]??""))&&o("全是 0","only zeros")),l(t,({sources:$,name:w,role:x,span:V})=>(g?!$.length:y&&x==="amount"&&!V&&!ln.test(w))&&u);let C=cn(d(t),({sources:$})=>$.join()).flatMap($=>{l($,({role:V})=>V==="computed"&&$.some(O=>O.role==="amount")&&o("表里已有用量","the table states the amount"));let w=rm(d($),V=>m(n,[V]));l(w,()=>p);let x=d($);return x.length>1&&!w.some(V=>m(n,[V])===m(n,x))&&new Set(x.flatMap(({span:V})=>V?.[1]??[])).size<x.length?[x]:[]}),T=t.filter($=>(s[`column ${$.at}`]??(a.get($)?"off":"on"))==="on");l(C.flat(),()=>o("可能与另一列重复","may overlap another column"));let R=n.findIndex(({cells:$})=>!$.some(qo)&&T.some(({at:w})=>ln.test($[w]??"")||an($[w]??"").length||g&&an($[0]??"").length));l(R<0?[]:n.slice(R),()=>o("属于另一个表头","under another heading"));let M=!g&&n.some(({sources:$})=>$.length);l(n,$=>Xi($)||M&&!$.sources.length&&!Ho.test($.name)&&u),T.some(({role:$})=>$==="computed")||l(n,({name:$})=>Ki.test($)?f:M&&Gi.test($)&&h);for(let $ of cn(d(n),({sources:w})=>M?w.join():"")){let[w,x]=[$.filter(({name:O})=>Ho.test(O)),$.filter(({name:O})=>!Ho.test(O))];(m(x,T)||M&&!$[0]?.sources.length)&&l(w,()=>o("合计行","a total"));let V=(O,L=m(x,[O]))=>L>0n&&O.role==="amount"&&w.some(U=>i(U,O)===L);(!w.length||!t.some(O=>V(O)))&&l(T.flatMap(O=>rm(d($),L=>i(L,O))),()=>p)}let D=n.filter(({span:$})=>$).length*2>n.length,I=!D&&!T.some(({span:$})=>$)?Yi(e,r):"";return l(n,$=>$.span?Yi($,r):D?o("其他行有日期，这一行没有","has no date, unlike the other rows"):I),l(cn(n,({cells:$})=>$.join()).flatMap($=>$.slice(1)),({span:$})=>$!==null&&o("与前面的行重复","repeats an earlier row")),{why:a,byRow:M,rivals:C.filter($=>!$.some(({at:w})=>s[`column ${w}`]))}}var Qi=(e,t)=>[1,2,3].some(n=>{let r=e.slice(n).map((s,i)=>s-(e[i]??0n)).filter(Boolean);return r.length>=t*n&&new Set(r.map(s=>s>0n)).size===1});function Zi(e,t){let n=e.flatMap(r=>r.slice(1).map((s,i)=>s-(r[i]??0n))).filter(Boolean);return n.length>=t&&n.every(r=>r>0n)}function Zh(e,t,n){let r=ln.test(e.name);if(!r&&!e.units.length&&t.every(({cells:d})=>/^(\d{6,}|0\d+)$/.test(d[e.at]??"")))return o("这一列像是编号。","These look like identifiers.");let i=d=>cn(t,m=>`${d(m)}`).map(m=>m.map(u=>n(u,e)).filter(Boolean)),a=()=>[0,1,2].some(d=>Zi(i(({cells:m})=>m[d]),3))||Zi(i(({span:d})=>d),4),l=(d,[m=0n]=d)=>Qi(d,1)&&d.every(u=>(u-m)**2n*10000n<m**2n);return(i(({sources:d})=>d).some(d=>Qi(d,r?4:2)||!r&&l(d))||!r&&a())&&o("数值只增不减或只减不增，像是读数或累计数。","The values move in one direction only, as readings and running totals do.")}function sm(e,t,n,r){if(e===t||e.span||t.span||!/amount|opening/.test(e.role)||!/amount|reading/.test(t.role))return!1;let s=n.map(l=>[r(l,e),r(l,t)]).filter(([,l])=>l),i=l=>l.filter(Boolean).length*3>l.length*2;if(i(s.slice(1).map(([l,d],m)=>l!==d&&l===s[m]?.[1])))return!0;let a=Ji.test(e.name);return!a&&(ln.test(e.name)||Xi(e))?!1:(a?t.role==="reading":e.sources.join()!==t.sources.join())?a:i(s.map(([l,d])=>l<d&&d<l*2n))}function e$(e,t,n,r,s,i,a){let l=y=>(s.length?s:i).filter(({kind:C})=>C&&Fi(y).includes(C)),d=r.length>1?r.filter(y=>l(y).length):r,m=a[`source ${e}`]??(d.length===1?d[0]??"":""),[u,...p]=l(m),f=u&&p.every(({size:y})=>y===u.size)&&p.length+1>=s.length&&i.every(({kind:y})=>y),h=cn([...Xd(Fi(m)),...l(m)],({size:y})=>`${y}`).flatMap(y=>y.slice(0,1)),g=[...new Set((s.length?s:i).map(y=>y.name))].join(", ");return{key:e,name:t,total:Dt(n,Wt),written:g,source:m,units:h,unit:a[`unit ${e}`]??(f?`${u.size}`:"")}}function im(e,t,n){let{title:r,columns:s,rows:i,unclear:a}=e,l=(j,{at:v})=>wt(n[`cell ${j.line} ${v}`]?.normalize("NFKC").replace("。",".").trim()||(j.cells[v]??""),n.mark??"."),d=new Map,m=(j,v)=>(d.get(v)??d.set(v,new Map(i.map(A=>[A,l(A,v)?.value??0n]))).get(v))?.get(j)??0n,{why:u,byRow:p,rivals:f}=Qh(e,t,n,m),h=(j,v)=>n[j]?n[j]==="on":!u.get(v),[g,y]=[s.filter(j=>h(`column ${j.at}`,j)),i.filter(j=>h(`row ${j.line}`,j))],C=y.flatMap(j=>g.map(v=>({row:j,column:v,key:`cell ${j.line} ${v.at}`,text:j.cells[v.at]??"",quantity:l(j,v)}))),T=C.flatMap(({row:j,column:v,quantity:A})=>{let N=p&&!v.sources.length?j:v,ie=[...an(A?.unit??""),...j.units,...v.units];return A?{part:N,column:v,near:ie,value:A.value,key:[N===j?j.sources.join()||j.name:v.at,...new Set(ie.map(({name:ee})=>ee))].join(" ")}:[]}),R=cn(T,({key:j})=>j).map(j=>{let[{key:v,part:A,column:N,near:ie}]=j,ee=[...new Set(j.map(G=>G.part.name))],he=!ie.length&&/\(.*\)/.test(N.name)?[]:r.units,We=A.sources.length||p||n[`column ${N.at}`]?A.sources:r.sources;return e$(v,`${ee.slice(0,3).join(", ")}${ee.length>3?" …":""}`,q(j.map(({value:G})=>G)),We,ie,he,n)}),M=i.filter(j=>!Ho.test(j.name)&&(j.span||h(`row ${j.line}`,j))),D=new Map(g.map(j=>[j,j.role==="amount"&&M.length>0&&Zh(j,M,m)])),I=M.slice(0,50);for(let j of s.filter(v=>g.includes(v)||/opening|reading/.test(v.role))){let v=s.filter(A=>sm(j,A,I,m)||sm(A,j,I,m));for(let A of v.length?[j,...v]:[])D.set(A,A.role==="amount"&&o("这一列和另一列像是前后两次读数。","This column and another look like two readings of one meter."))}let $=!!a&&!n.mark,w=$?[]:C.filter(({key:j,text:v,quantity:A})=>!A&&!Uo(v)||j in n),x=R.filter(({source:j})=>j!=="none"),V=s.some(j=>D.get(j)&&!n[`role ${j.at}`]),O=$||V||f.length>0||w.some(({quantity:j})=>!j)||x.some(({source:j,unit:v})=>!j||!v),L=O?null:cn(x,({source:j})=>j).flatMap(j=>{let v=(q(j.map(({total:N,unit:ie})=>(wt(N,".")?.value??0n)*BigInt(ie)))+Wo/2n)/Wo,A=Nt.find(({row:N})=>N===j[0]?.source);return A&&v>0n?[{row:A.row,amount:Dt(v,Me(A.unit).digits)}]:[]}),U=[...new Set(C.filter(({text:j})=>Uo(j)).map(({row:j})=>j.line))],we=`${U.slice(0,12).join(", ")}${U.length>12?" …":""}`,fe=Xh([...y,...g],t).join(", "),K=j=>/\b[km]w\b(?![ ·*.-]?h)|千瓦(?![ ·]?小?时)/i.test(j),ge=y.slice(0,50).map(j=>g.filter(({span:v})=>v).map(v=>m(j,v))),B=[(g.some(({name:j})=>K(j))||y.some(j=>j.cells.some(K)))&&o("表中出现功率单位（kW）。功率不能当作电量相加，请先乘以每行的小时数。","The table names power (kW). Power does not add up to energy: multiply it by the hours of each row first."),(ge.some(j=>Qi(j,4))||Zi(ge,4))&&o("有的行逐列只增不减或只减不增。如果是读数或累计数，不能相加。","A row moves in one direction from column to column. Readings and running totals must not be added up."),T.some(({value:j})=>j<0n)&&o("有的用量是负数，已从合计中扣减。如果是上网电量，请取消勾选这些行。","Some amounts are negative, and lower the total. Untick those rows if they are power fed into the grid."),fe!==""&&o(`勾选的行里没有这些月份：${fe}。`,`No ticked row is dated in: ${fe}.`),U.length>0&&o(`第 ${we} 行有空缺，没有计入用量。`,`Rows with a missing amount: ${we}.`),![r,...g].some(({span:j})=>j)&&y.some(({span:j})=>!j)&&o("有的行没有日期，请确认它们属于清单时段。","Some rows have no date. Check that they belong to the period."),...R.map(({name:j,total:v})=>!O&&Number(v)<=0&&o(`“${j}”的用量不大于零。`,`The amount of “${j}” is not above zero.`)),...(p?[]:g).map(j=>{let v=i.filter(N=>u.get(N)&&Ho.test(N.name)).map(N=>m(N,j)).filter(Boolean);return v.length>0&&!v.includes(q(y.map(N=>m(N,j))))&&!$&&o(`“${j.name}”勾选各行之和与表里的合计不同。`,`The ticked rows of “${j.name}” differ from the table's own total.`)})].filter(j=>j!==!1);return{why:u,isOn:h,ticked:y,items:R,doubts:D,rivals:f,unread:w,notes:B,used:L}}var $o=50,ea=e=>Nt.find(({row:t})=>t===e),ls=e=>e.map(({row:t,amount:n})=>`${_(ea(t)?.what)} ${n} ${Me(ea(t)?.unit??"").name}`).join(o("、",", "));function t$({bill:e,draft:t,add:n}){let[r,s]=S({}),[{page:i,isFiltered:a},l]=S({page:0,isFiltered:!1}),d=[t.from,t.to].map(v=>Date.parse(v)/864e5),m=Object.entries(r).filter(([v])=>/^(mark|role)/.test(v)).join(),u=Mo(()=>om(e,d,r),[e,...d,m,o("zh","en")]),{why:p,isOn:f,ticked:h,items:g,doubts:y,rivals:C,unread:T,notes:R,used:M}=Mo(()=>im(u,d,r),[u,r]),D=v=>s(A=>({...A,...v})),I=(v,A,N)=>c`<label>
    <input type="checkbox" name=${v} checked=${f(v,A)} onChange=${()=>D({[v]:f(v,A)?"off":"on"})} /> ${N}
  </label>${p.get(A)&&c`<small>${p.get(A)}</small>`}`,$=(v,A,N,ie,ee,he)=>c`<${nt} name=${v} label=${A} value=${N}
    options=${ee&&[["",o("请选择","Choose"),!0],...ee]} hint=${ee&&N&&!r[v]&&o("建议，请核对","Proposed: please check")}
    faults=${new Map(ie?[[v,ie]]:[])} isTried take=${We=>D({[v]:We,...he?.(We)})} />`,w=[...Nt.map(({row:v,what:A})=>[v,_(A)]),["none",o("不计入","Leave it out")]],x=({written:v})=>v?o(`表里写的是“${v}”，不能直接使用。是什么单位？`,`The table says “${v}”, which is unclear or has no factor. Which unit is it?`):o("没有找到单位。是什么单位？","No unit was found. Which is it?"),V=v=>c`<fieldset class="line" key=${v.key}>
    <legend><bdi>${v.name}</bdi>${o("：",": ")}<span class="amount">${v.total}</span></legend>
    ${$(`source ${v.key}`,o("排放源","Source"),v.source,v.source?"":o("请选择排放源","Which source is it?"),w,()=>({[`unit ${v.key}`]:void 0}))}
    ${v.units.length>0&&$(`unit ${v.key}`,o("表里的单位","Unit in the table"),v.unit,v.unit?"":x(v),v.units.map(({size:A,name:N})=>[`${A}`,N]))}
  </fieldset>`,O=({name:v,at:A})=>v||o(`第 ${A+1} 列`,`Column ${A+1}`),L=[["amount",o("用量，逐行相加","Amounts used: add them up")],["opening",o("上期读数","Previous readings")],["reading",o("本期读数或累计数","Present readings or running totals")],["aside",o("编号等，不计入","Something else: leave it out")]],U=(v,A=`role ${v.at}`)=>!!(r[A]||y.get(v))&&$(A,o(`“${O(v)}”是什么？`,`What is in “${O(v)}”?`),r[A]??"",!r[A]&&y.get(v)||"",L,N=>({[`column ${v.at}`]:N==="amount"?r[`column ${v.at}`]:void 0})),we=a?u.rows.filter(v=>p.get(v)):u.rows,fe=v=>c`<tr key=${v.line} class=${f(`row ${v.line}`,v)?"":"off"}>
    <th scope="row">${I(`row ${v.line}`,v,`${v.line}`)}</th>
    ${u.columns.map(A=>c`<td class=${f(`column ${A.at}`,A)?"counted":""}>${v.cells[A.at]}</td>`)}
  </tr>`,K=(v,A)=>c`<button type="button" class="plain" onClick=${A}>${v}</button>`,ge=(M??[]).filter(v=>t.lines.some(({what:A})=>Object.values(ea(v.row)?.what??{}).includes(A))),[B,j]=[k(u.rows.length),k(h.length)];return c`<div class="bill">
    <h3><bdi>${u.title.name||o("表格预览","Table preview")}</bdi></h3>
    <p class="soft">${o(`共 ${B} 行，已勾选 ${j} 行。勾选是建议，只计入行和列都勾选的数。宽表可以左右滑动。`,`${j} of ${B} rows are ticked. The ticks are proposals. A number counts if its row and its column are ticked. Wide tables scroll sideways.`)}</p>
    <div class="scroll" tabindex="0"><table>
      <thead><tr><th scope="col">${o("行","Row")}</th>${u.columns.map(v=>c`<th scope="col">${v.role==="text"?O(v):I(`column ${v.at}`,v,O(v))}</th>`)}</tr></thead>
      <tbody>${we.slice(i*$o,(i+1)*$o).map(fe)}</tbody>
    </table></div>
    <p class="below">
      ${i>0&&K(o("上一页","Previous rows"),()=>l({page:i-1,isFiltered:a}))}
      ${(i+1)*$o<we.length&&K(o("下一页","Next rows"),()=>l({page:i+1,isFiltered:a}))}
      ${u.rows.length>$o&&K(a?o("显示所有行","Show all rows"):o("只看建议不计入的行","Show the rows proposed to leave out"),()=>l({page:0,isFiltered:!a}))}
      ${h.length<u.rows.length&&K(o("勾选列出的所有行","Tick all listed rows"),()=>D(Object.fromEntries(we.map(({line:v})=>[`row ${v}`,"on"]))))}
    </p>
    ${C.map(v=>v.map(({name:A})=>`“${A}”`).join(o("、",", "))).map(v=>c`<p class="wrong" data-fault="columns">${o(`${v}可能重复。请在表头勾选要计入的列。`,`${v} may overlap. Tick the columns that count.`)}</p>`)}
    <div class="fields">
      ${u.unclear&&$("mark",o("小数点","Decimal mark"),r.mark??"",r.mark?"":o(`“${u.unclear}”怎么读？`,`How is “${u.unclear}” to be read?`),[[".",o("点：1,234.5","Point: 1,234.5")],[",",o("逗号：1.234,5","Comma: 1.234,5")]])}
      ${u.columns.map(v=>U(v))}
      ${T.filter(({key:v},A)=>v in r||A<Object.keys(r).length+10).map(({key:v,row:{line:A},column:N,text:ie,quantity:ee})=>$(v,o(`第 ${A} 行 ${N.name}：${ie}`,`Row ${A}, ${N.name}: ${ie}`),r[v]??"",ee?"":N.role==="computed"?o("读数变小或不完整。表走满归零或换过表吗？请填实际用量，或不勾选这一行。","The reading falls or is incomplete. Did the meter roll over, or was it replaced? Type the amount used, or untick the row."):o("读不出数字。请填用量，或不勾选这一行。","This is not a clear number. Type the amount, or untick the row.")))}
    </div>
    ${g.slice(0,$o).map(V)}
    ${[...R.slice(0,$o),...ge.length?[o("清单里已有同一种排放源，请确认没有重复计算。","The inventory has this source already. Check that nothing counts twice.")]:[]].map(v=>c`<p class="note">${v}</p>`)}
    <p><button type="button" data-confirm disabled=${!M?.length} onClick=${()=>M&&n(M)}>
      ${M?.length?o(`确认加入：${ls(M)}`,`Confirm and add: ${ls(M)}`):M?o("请勾选要计入的行和列","Tick the rows and columns that count"):o("请先回答上面的问题","Answer the questions above first")}
    </button></p>
  </div>`}function am({draft:e,add:t}){let{isBusy:n,run:r,fault:s}=H(),[{bills:i,added:a},l]=S({bills:[],added:""}),d=p=>r(async()=>l({bills:(await nm(p)).map(f=>({...f,key:Symbol()})),added:""})),m=p=>{p.preventDefault(),d(new Blob([p.clipboardData?.getData("text/plain")??""]))},u=(p,f)=>{t(f),l({bills:i.filter(h=>h!==p),added:f.length?o(`已加入：${ls(f)}`,`Added: ${ls(f)}`):""})};return c`<div class="drop">
    <label>
      <span class="button">${o("选择账单或抄表记录","Choose a file of bills or readings")}</span>
      <input type="file" name="table" accept=".csv,.txt,.tsv,.xlsx" disabled=${n} onChange=${bt(d)} />
    </label>
    <textarea name="paste" rows="1" aria-label=${o("粘贴表格","Paste a table")} placeholder=${o("或从 Excel 复制后粘贴到这里","or paste here what you copied from a spreadsheet")} onPaste=${m} value=""></textarea>
    <p class="soft">${o("CSV 或 XLSX。文件不会上传。","CSV or XLSX. It does not leave this device.")}</p>
    <p role="status">${a} ${i.length>0&&o(`有 ${i.length} 张表等待确认，尚未计入。`,`Tables to confirm below, not yet counted: ${i.length}.`)}</p>
    ${s}
  </div>
  ${i.map(p=>c`<section key=${p.key}>
    <${t$} bill=${p} draft=${e} add=${f=>u(p,f)} />
    <p><button type="button" class="plain" onClick=${()=>u(p,[])}>${o("放弃此表","Discard this table")}</button></p>
  </section>`)}`}var n$=["power","fuel","heat","travel","stay","goods","waste"],o$=e=>di.find(t=>Me(t).name===e.trim())??e;function r$({line:e,n:t,grids:n,change:r,...s}){let i=g=>`lines.${t}.${g}`,a=["source","unit","factor","from"].some(g=>s.faults.has(i(g))),l=gn(!1);l.current||=a;let{name:d,one:m=d}=Me(e.unit),u=n.map(({from:g,published:y,year:C})=>[g,`${br(y)}${C?` (${C})`:""}`]),p=g=>{let y=n.find(C=>C.from===g);r(y?{from:g,factor:Sn(y.factor,"Wh")}:{from:""})},f=e.factor?o(`每${m} ${e.factor} 千克`,`${e.factor} kg per ${m}`):o("缺少因子","The factor is missing"),h=e.unit==="vehicle-m"&&!e.factor&&o("不知道的话，可以改填柴油的用量","If you do not know it, add the diesel instead");return c`<details open=${l.current}>
    <summary>${f}</summary>
    <div class="fields">
      ${e.source==="power"&&u.length>0&&c`<${nt} ...${s} name=${i("grid")} label=${o("已公布的电网因子","Published factor")} value=${so(e.from)?e.from:""} options=${[["",o("另有出处","Other source")],...u]} take=${p} />`}
      <${nt} ...${s} name=${i("factor")} label=${o(`排放因子（千克/${m}）`,`Kilograms per ${m}`)} value=${e.factor} as=${{inputmode:"decimal"}} hint=${h} take=${g=>r(Uc(e,g))} />
      ${!so(e.from)&&c`<${nt} ...${s} name=${i("from")} label=${o("因子出处","Factor source")} value=${e.from} take=${g=>r({from:g})} />`}
      <${nt} ...${s} name=${i("unit")} label=${o("单位","Unit")} value=${d} as=${{list:"units"}} take=${g=>r(Hc(e,o$(g)))} />
      <${nt} ...${s} name=${i("source")} label=${o("类别","Kind")} value=${e.source} options=${n$.map(g=>[g,Tn(g)])} take=${g=>r({source:g})} />
    </div>
  </details>`}var s$=({source:e,unit:t})=>t==="passenger-m"?o("人数 × 公里","people × kilometres"):e==="waste"&&t==="g"&&o("1 吨 = 1000 千克","1 tonne = 1,000 kg"),i$=()=>({source:"goods",what:"",unit:"g",amount:"",factor:"",from:""});function a$({remove:e,...t}){let{line:n,n:r,change:s,faults:i,isTried:a}=t,l={faults:i,isTried:a},d=ss(n),{name:m}=Me(n.unit);return c`<fieldset class="line">
    <legend>${n.what||Tn(n.source)} <b class="amount">${d?pe($t(d)):"–"}</b></legend>
    <${nt} ...${l} name="lines.${r}.amount" label=${o(`用量（${m}）`,`Amount (${m})`)} value=${n.amount} hint=${s$(n)} as=${{inputmode:"decimal"}} take=${u=>s({amount:u})} />
    <${nt} ...${l} name="lines.${r}.what" label=${o("内容","Description")} value=${n.what} take=${u=>s({what:u})} />
    <${r$} ...${t} />
    <button type="button" class="plain" onClick=${e}>${o("删除","Remove")}</button>
  </fieldset>`}function lm({draft:e,grids:t,take:n,...r}){let{lines:s}=e,i=Bc(t,e.to),a=d=>n([...s,...d.map(({row:m,amount:u})=>Wc(m,i,u))]),l=(d,m)=>n(s.map((u,p)=>p===d?{...u,...m}:u));return c`<section>
    <h2>${o("排放源","Emission sources")}</h2>
    <${am} draft=${e} add=${a} />
    <datalist id="units">${di.map(d=>c`<option value=${Me(d).name} />`)}</datalist>
    ${s.map((d,m)=>c`<${a$} ...${r} line=${d} n=${m} grids=${t}
      change=${u=>l(m,u)} remove=${()=>n(s.filter((u,p)=>p!==m))} />`)}
    <p>${o("添加：","Add: ")}</p>
    <p class="usual">
      ${Nt.map(({row:d,what:m})=>c`<button type="button" class="quiet" data-add=${d} onClick=${()=>a([{row:d,amount:""}])}>${_(m)}</button>`)}
      <button type="button" class="quiet" data-add="other" onClick=${()=>n([...s,i$()])}>${o("其他","Other")}</button>
    </p>
    <p class="soft">${o("垃圾处理方式（填埋或焚烧）请咨询收运单位。焚烧仅计收运排放，燃烧排放计入其产生的电力和热力。","Ask your waste collector whether waste is landfilled or incinerated. For incineration, only collection counts: combustion is attributed to the energy generated.")}</p>
    <${Ai} ...${r} name="lines" value=${s.length?"some":""} />
  </section>`}var cs=3,l$=["place","event","company"];function pt({draft:e,change:t,name:n,...r}){return c`<${nt} ...${r} name=${n} value=${e[n]} take=${s=>t({[n]:s})} />`}var c$=e=>c`<section class="fields">
  <${pt} ...${e} name="title" label=${o("名称","Title")} as=${{placeholder:o("福田图书馆","Futian library")}} />
  <${pt} ...${e} name="kind" label=${o("类型","Kind")} options=${l$.map(t=>[t,Ur(t)])} />
  <${pt} ...${e} name="from" label=${o("开始日期","Start date")} as=${{type:"date"}} />
  <${pt} ...${e} name="to" label=${o("结束日期","End date")} as=${{type:"date"}} />
  <${pt} ...${e} name="region" label=${o("地区","Region")} as=${{placeholder:o("深圳","Shenzhen")}} />
  <${pt} ...${e} name="people" label=${o("人数（选填）","People (optional)")} hint=${o("参与人数或员工人数","Attendees or staff")} as=${{inputmode:"numeric"}} />
</section>`;function d$({draft:{cuts:e},change:t,...n}){let r=(s,i)=>t({cuts:e.map((a,l)=>l===s?{...a,...i}:a)});return c`<div>
    ${e.map(({what:s,kilos:i},a)=>c`<fieldset class="line">
      <legend>${o("减排措施","Reduction measures")}</legend>
      <${nt} ...${n} name="cuts.${a}.what" label=${o("措施内容","Measure")} value=${s} take=${l=>r(a,{what:l})} />
      <${nt} ...${n} name="cuts.${a}.kilos" label=${o("减排量（千克）","Kilograms saved")} value=${i} as=${{inputmode:"decimal"}} take=${l=>r(a,{kilos:l})} />
      <button type="button" class="plain" onClick=${()=>t({cuts:e.filter((l,d)=>d!==a)})}>${o("删除","Remove")}</button>
    </fieldset>`)}
    <button type="button" class="quiet" onClick=${()=>t({cuts:[...e,{what:"",kilos:""}]})}>${o("添加减排措施","Add a reduction measure")}</button>
  </div>`}function m$({members:e,...t}){return c`<section>
    <h2>${o("说明","Details")}</h2>
    <div class="fields">
      <${pt} ...${t} name="boundary" label=${o("核算边界","Boundary")} as=${{placeholder:o("整栋楼，包括餐厅","The whole building with its canteen")}} />
      <${pt} ...${t} name="left_out" label=${o("排除项及原因（选填）","Exclusions and reasons (optional)")} />
      <${pt} ...${t} name="account" label=${o("填报单位","Reporting organisation")} as=${{list:"members"}} hint=${o("成员的名称或简称，或场所账户的编号","A member's name, or a venue's account ID")} />
      <${pt} ...${t} name="verifier" label=${o("核查机构（选填）","Verifier (optional)")} options=${[["",o("无（自行声明）","None (self-declared)")],...Dd(e)]} />
      <datalist id="members">${e.map(({member:n,name:r})=>c`<option value=${n}>${_(r,n)}</option>`)}</datalist>
    </div>
    <${d$} ...${t} />
    <details class="opens">
      <summary>${o("核查报告与清单更正","Verification report and correction")}</summary>
      <div class="fields">
        <${pt} ...${t} name="report" label=${o("核查报告的 SHA-256 哈希","SHA-256 of the report")} />
        <${pt} ...${t} name="replaces" label=${o("被更正的清单编号","ID of the inventory to correct")} />
      </div>
    </details>
  </section>`}function cm({first:e,kept:t}){let[n,r]=S(()=>({...e(),...at(t)})),[s,i]=S(!1),[a,l]=S(0),{value:d}=F("grids",Fc),{value:m}=oe("v1/members?limit=500"),u=oe("v1/ledger").value?.rules??cs,p=m?.data??[],f=M=>r(D=>{let I={...D,...M};return je(t,JSON.stringify(I)),I}),{body:h,faults:g}=qd({...n,account:Vd(n.account,p)});z(()=>{s&&document.querySelector("[data-fault]")?.scrollIntoView({block:"center"})},[s]);let y=()=>{i(!0),document.querySelector("[data-fault]")?.scrollIntoView({block:"center"})},C=()=>{je(t,null),r(e()),i(!1),l(M=>M+1)},T={draft:n,change:f,faults:g,isTried:s},R=Di(n.lines);return c`<article class="inventory making">
    <h1>${n.replaces?o("更正排放清单","Correct an inventory"):o("填写排放清单","Create an inventory")}</h1>
    ${u<cs&&c`<p class="alarm" role="alert" data-old-rules>${o(`本账本还不能提交排放清单：需要规则 ${cs}，现在是规则 ${u}。何时升级由各成员单位决定。您可以先填写，存为文件。`,`This ledger cannot take inventories yet: they need rules ${cs}, and it runs under rules ${u}. Its members decide when that changes. You can fill in the form and save it as a file.`)}</p>`}
    <p class="soft">${o("草稿会自动保存在此浏览器中。","Your draft is saved automatically in this browser.")}</p>
    <${c$} ...${T} />
    <${lm} key=${a} ...${T} grids=${d??[]} take=${M=>f({lines:M})} />
    <p class="wrong" role="status" data-implausible>${Wd(n)}</p>
    <p class="total" role="status">${o("清单合计","Inventory total")} <span>${gi(R,is(n))}</span> <b data-total>${pe(R)}</b></p>
    <${m$} ...${T} members=${p} />
    <${zd} body=${h} verifier=${_(p.find(({member:M})=>M===n.verifier)?.name,n.verifier)} tried=${y} filed=${C} />
    <p><button type="button" class="plain" onClick=${C}>${n.replaces?o("放弃修改，重新开始","Discard changes"):o("清空，重新填写","Clear the form")}</button></p>
  </article>`}function u$({id:e}){let{value:t,check:n,problem:r}=oe(`v1/inventories/${encodeURIComponent(e)}`);return t?t.replaced_by?c`<${Bo} id=${t.replaced_by} />`:c`<${cm} first=${()=>Ud(e,t.filed)} kept=${`inventory draft ${e}`} />`:Ze({check:n,problem:r})}var dm=({corrects:e})=>e?c`<${u$} key=${e} id=${e} />`:c`<${cm} key="new" first=${Fd} kept="inventory draft" />`;b();var p$=1e5;function f$(e){let t=Ft(e)??"",{type:n,id:r,body:s}=JSON.parse(t);if(n!=="inventory.file")throw new Error(n);return Cn(s),{id:r,envelope:e,text:t,body:s}}async function g$(e){let t=e.size<p$?await e.text():"";try{return f$(t)}catch{throw new Error(o("这不是已签署的排放清单。","This is not a signed inventory."))}}function mm(){let{isBusy:e,run:t,fault:n}=H(),[r,s]=S(null),[i,a]=S(null),l=m=>t(async()=>s(await g$(m))),d=m=>t(async()=>a(await Zr(m,r?.body.verifier??"")));return c`<article class="inventory making">
    <h1>${o("核查并签署排放清单","Sign an inventory as its verifier")}</h1>
    <p class="soft">${o("请选择清单的提交方发给您的文件，先核对，再签署。","Choose the file from the reporting organisation, review it, then sign.")}</p>
    ${!i&&c`<p><label class="file"><span class="button ${r?"quiet":""}">${o("选择清单文件","Choose the file")}</span><input type="file" name="handed" accept=".json" disabled=${e} onChange=${bt(l)} /></label></p>`}
    ${r&&c`<section>
      <h2><bdi>${r.body.title}</bdi></h2>
      <p>${Cn(r.body)[0]}</p>
      <${ao} sources=${io(r.body.lines)} />
      <p>${o("提交方：","Holder: ")}<bdi>${r.body.account}</bdi></p>
      ${r.body.replaces&&c`<p><a href=${E("inventory",r.body.replaces)} target="_blank">${o("本清单更正此前的清单","It corrects an earlier inventory")}</a></p>`}
      <p>${o("核算边界：","Boundary: ")}<bdi>${r.body.boundary}</bdi></p>
      <p>${o("排除项：","Exclusions: ")}<bdi>${r.body.left_out??o("未说明","Not stated")}</bdi></p>
    </section>`}
    ${r&&!i&&c`<p><label class="file"><span class="button">${o("选择密钥文件","Choose your key file")}</span><input type="file" name="key" accept=".key,.pem" disabled=${e} onChange=${bt(d)} /></label></p>`}
    ${r&&i&&c`<${yt}
      says=${Cn(r.body)}
      text=${r.text}
      sign=${()=>tt(co(r.envelope,i.key))}
      done=${()=>location.hash=E("inventory",r.id)}
      back=${()=>a(null)}
    />`}
    ${n}
  </article>`}var h$=()=>[{name:o("编号","Id"),plain:({id:e})=>e},{name:o("名称","Title"),plain:({title:e})=>e},{name:o("从","From"),plain:({from:e})=>e},{name:o("到","To"),plain:({to:e})=>e},{name:o("排放（吨）","Emitted (t)"),plain:({emitted:e})=>xe(e,6,6).replaceAll(",","")},{name:o("绿证抵消（克）","Covered by green certificates (g)"),plain:({green:e})=>e},{name:o("注销抵消（克）","Covered by retirements (g)"),plain:({retired:e})=>e},{name:o("核查","Verified by"),plain:({verifier:e})=>e},{name:o("状态","State"),plain:({state:e})=>e},{name:o("外部碳信用抵消（克）","Offset by external credits (g)"),plain:({outside:e})=>e}];function $$({query:e}){let t=be(),n=e.get("account"),r=Sr(Gt("v1/inventories",{account:n})),s=i=>({link:E("inventory",i.id),title:c`<bdi>${i.title}</bdi>`,amount:pe(i.emitted),below:[Lt(i.from,i.to),zr(i),Hr(i.verifier,t)].join(" · "),isOff:i.state==="replaced"});return c`<article>
    <h1>${n?_(t.get(n),n):o("碳中和公示","Carbon neutrality")}</h1>
    <p class="soft">
      ${o("场所、活动和企业在此公开排放清单，并用绿证和减排量抵消。全部抵消即实现碳中和。","Venues, events and companies publish their emissions here, and offset them with green certificates and credits. A fully offset inventory is carbon neutral.")}
    </p>
    ${n&&c`<${_r} owner=${n} />`}
    <${qn} name=${o("排放清单","inventories")} fields=${h$()} list=${r} row=${s} />
    <p class="below"><a class="button" href=${E("inventories","new")}>${o("填写排放清单","Create an inventory")}</a> <a href=${E("inventories","sign")}>${o("核查机构签署","Sign as a verifier")}</a></p>
  </article>`}function um(e){let[t,n]=e.rest;return t==="new"?c`<${dm} corrects=${n} />`:t==="sign"?c`<${mm} />`:c`<${$$} ...${e} />`}b();b();b();b();function ds({text:e}){let[t,n]=S(!1);return c`<div class="command">
    <pre><code>${e}</code></pre>
    <button class="quiet" onClick=${()=>{navigator.clipboard.writeText(e).then(()=>n(!0),()=>n(!1))}}>${t?o("已复制","Copied"):o("复制","Copy")}</button>
  </div>`}function y$({id:e,names:t}){let n=Sr(`v1/inventories/${e}/retirements`);return c`<${qn} name="" fields=${[]} list=${n} row=${({id:s,account:i,account_is:a,grams:l,class:d,time:m})=>({link:E("retirements",s),title:a==="commitment"?o("一位市民","a citizen"):_(t.get(i),rn(i)?i:o("一个场所","a venue")),amount:pe(l),below:`${Ct(m)} · ${mt(d.split(":")[1]??"")}`})} />`}var b$=e=>{let[,t="",n="",r=""]=e.split(":");return[mt(t),tn(n),r].join(" · ")};function w$({inventory:{id:e,account:t,uncovered:n,filed:r}}){let{value:s}=oe("v1/classes?limit=500"),[i,a]=S(""),l=s?.data??[],d=i||(l[0]?.class??"CLASS"),m=y=>a(y.currentTarget.value),u=`tanji retire --inventory ${e} --purpose neutrality --account ${t} --class ${d} --amount ${n}g --key holder.pem`,p=q(r.lines.filter(({source:y})=>y==="power").map(({amount:y})=>y)),f=`tanji inventory green ${e} --month ${r.to.slice(0,7)} --codes certificates.xlsx --proof cancelled.pdf --key holder.pem`,h=oe("v1/ledger").value?.rules??0,g=`tanji inventory credits ${e} --registry CCER --serials FIRST..LAST --proof cancelled.pdf --key holder.pem`;return c`<details class="opens" data-how>
    <summary>${o("填报单位：通过命令行抵消","For the organisation: offset from the command line")}</summary>
    ${p>=$i&&c`<p>${o("用电可以先用绿证抵消，每张代表 1000 度。请填绿证的月份：","Green certificates cover the electricity, 1,000 kWh each. Use them first, with their month:")}</p>
      <${ds} text=${f} />`}
    ${h>=4&&c`<p>${o("也可以使用在其他登记系统注销的碳信用（如 CCER），每个代表一吨：","Credits that were cancelled in another registry, such as CCERs, cover one tonne each:")}</p>
      <${ds} text=${g} />`}
    <p>${o("剩余排放可通过注销减排量抵消，单位账户需有足够余额。","Retire credits from your organisation's account to offset the remaining emissions.")}</p>
    ${l.length>1&&c`<p><label>${o("减排量类别","Credit class")} <select name="class" value=${d} onChange=${m}>${l.map(({class:y})=>c`<option value=${y} selected=${y===d}>${b$(y)}</option>`)}</select></label></p>`}
    <${ds} text=${u} />
    <p class="soft">${o("查询账户余额：","Check the balance: ")}<code>tanji show account ${t} ${rn(t)?"--token-file member.token":"--key holder.pem"}</code></p>
  </details>`}var v$=500;function k$({id:e,uncovered:t}){let n=Math.min(v$,Number(t));return c`<p>${o("捐出您的减排量，助力实现碳中和。","Give some of your savings to help it become carbon neutral.")}</p>
    <p><a class="button" href=${E("wallet","give",e)}>${o(`捐 ${n} 克`,`Give ${n} g`)}</a></p>`}function pm({inventory:e,names:t}){let{id:n,emitted:r,green:s,outside:i,credits:a,retired:l,uncovered:d,certificates:m,givers:u,state:p}=e,f=p==="filed"&&d!=="0",h=[{look:"green",name:o("绿证","Green certificates"),grams:s},{look:"outside",name:o("外部碳信用","External credits"),grams:i},{look:"retired",name:o("注销的减排量","Retired credits"),grams:l},{look:"left",name:o("待抵消","Remaining"),grams:d}].filter(({grams:y})=>y!=="0"),g=qr(h.map(({grams:y})=>y));return c`<section>
    <h2>${o("抵消进度","Offset progress")}</h2>
    <${hi} parts=${h.filter(({look:y})=>y!=="left")} whole=${r} />
    <ul class="legend">
      ${h.map(({look:y,name:C,grams:T},R)=>c`<li class=${y}>${C} <b class="amount">${g[R]}</b> <span class="soft">${o(`${k(T)} 克`,`${k(T)} g`)}</span></li>`)}
    </ul>
    ${f&&c`<${k$} ...${e} />`}
    ${m>0&&c`<p>${o(`${k(m)} 张绿证，每张代表 1000 度绿电。同一张证在本账本中只能用一次。`,`${k(m)} green certificates of 1,000 kWh each. Each can be used only once in this ledger.`)}</p>`}
    ${a>0&&c`<p data-outside>${o(`${k(a)} 吨碳信用来自其他登记系统（如 CCER）。是否已经注销，以该系统为准。`,`${k(a)} t of credits are from another registry, such as CCERs. Only that registry can confirm their cancellation.`)}</p>`}
    ${u!==null&&c`<p>${o(`本期共有 ${k(u)} 人捐赠减排量。`,`${k(u)} people donated credits in this period.`)}</p>`}
    ${f&&c`<${w$} inventory=${e} />`}
    ${l!=="0"&&c`<${y$} id=${n} names=${t} />`}
  </section>`}function x$({inventory:{id:e,state:t,filed:n}}){return c`<section>
    <h2>${o("核算说明","Scope")}</h2>
    <dl class="facts">
      <div><dt>${o("核算边界","Boundary")}</dt><dd><bdi>${n.boundary||"–"}</bdi></dd></div>
      <div><dt>${o("排除项","Exclusions")}</dt><dd><bdi>${n.left_out??o("未说明","Not stated")}</bdi></dd></div>
      ${n.people!==null&&c`<div><dt>${o("人数","People")}</dt><dd>${k(n.people)}</dd></div>`}
      ${n.report&&c`<div><dt>${o("核查报告的哈希","Digest of the report")}</dt><dd><code>${n.report}</code></dd></div>`}
      <div><dt>${o("编号","ID")}</dt><dd><code>${e}</code></dd></div>
    </dl>
    ${n.cuts.length>0&&c`<h3>${o("减排措施","Reduction measures")}</h3>
      <ol class="entries">
        ${n.cuts.map(({what:r,grams:s})=>c`<li><span><bdi>${r}</bdi></span><b class="amount">${pe(s)}</b></li>`)}
      </ol>
      <p class="soft">${o("已避免的排放不再从清单中扣除。","Avoided emissions are not deducted from the inventory.")}</p>`}
    ${t!=="replaced"&&c`<p class="below"><a href=${E("inventories","new",e)} data-correct>${o("更正这份清单","Correct this inventory")}</a></p>`}
  </section>`}function S$({inventory:{replaces:e,replaced_by:t,emitted:n,uncovered:r}}){let s=r===n?o("。","."):o("，原有抵消量已转入本清单。",". Its offsets carry over.");return c`
    ${t&&c`<${Bo} id=${t} />`}
    ${e&&c`<p>${o("本清单更正了","It corrects ")}<a href=${E("inventory",e)}>${o("以前的清单","an earlier inventory")}</a>${s}</p>`}
  `}function fm({id:e}){let t=be(),{value:n,check:r,problem:s}=oe(`v1/inventories/${encodeURIComponent(e)}`);return n?c`<${T$} inventory=${n} names=${t} />`:Ze({check:r,problem:s})}function T$({inventory:e,names:t}){let{id:n,account:r,title:s,kind:i,region:a,from:l,to:d,state:m,emitted:u,verifier:p,due:f}=e,h=Kr([e]),g=Rt(h),[y,C]=Jr(e,g.leaves),[T,R]=[_o(y,g),_o(C,g)],[M,D]=Eo(u),I=g.leaves.at(-1)?.leaf.time,$=m==="neutral"&&I!==void 0&&fi(f,I);return c`<article class="inventory">
    <${wr} facts=${[y,C]} proof=${g} />
    <section>
      <h1><bdi>${s}</bdi></h1>
      <p class="soft">
        ${[Lt(l,d),Ur(i),tn(a)].join(" · ")}
        ${rn(r)&&c` · ${xr("members",r,t)}`}
      </p>
      <p class="finding" data-fact data-mark=${T} title="${k(u)} g">
        <b>${M}<span>${D}</span></b> <span>${o("二氧化碳排放","of CO₂ emitted")}</span>
      </p>
      <p class="big" data-fact data-mark=${R}>${zr(e)} <${se} is=${R} /></p>
      ${$&&c`<p>${o(`逾期完成：应于${Et(f)}前抵消。`,`Completed late: the deadline was ${Et(f)}.`)}</p>`}
      <p>${Hr(p,t)} <${se} is=${T} /></p>
      <${S$} inventory=${e} />
      <p class="below">
        ${m!=="replaced"&&c`<a class=${m==="neutral"?"button":null} href=${E("inventory",n,"sheet")}>${o("打印公示证明","Print the door sheet")}</a>`}
        ${rn(r)&&c`<a href=${E("company",r,d.slice(0,4))}>${o(`${d.slice(0,4)} 年度报告`,`${d.slice(0,4)} annual report`)}</a>`}
      </p>
    </section>
    <${pm} inventory=${e} names=${t} />
    <section><h2>${o("排放构成","Emissions by source")}</h2><${ao} sources=${io(e.filed.lines)} /></section>
    <${x$} inventory=${e} />
    <details class="opens">
      <summary>${o("验证详情","Proof")}</summary>
      <${Ll} proof=${g} indexes=${h} />
    </details>
  </article>`}b();b();function ms({leaf:e,cosigners:t}){let{inventory:n}=e?.effects??{};return e&&n?{...n,time:e.time,signers:t}:null}var C$=e=>e.state==="neutral"?o("已全部抵消","fully offset"):Lo(e);function O$(e){let[t,n]=[pe(e.emitted),C$(e)];return o(`排放二氧化碳 ${t}，${n}`,`${t} of CO₂ emitted, ${n}`)}var gm=e=>fl(o("zh-CN","en-GB"),{dateStyle:"long"},e);function R$({green:e,outside:t,retired:n}){return[...e==="0"?[]:[o(`绿证 ${k(e)} 克`,`green certificates ${k(e)} g`)],...t?[o(`外部碳信用 ${k(t)} 克`,`external credits ${k(t)} g`)]:[],...n==="0"&&(e!=="0"||t)?[]:[o(`减排量 ${k(n)} 克`,`retired ${k(n)} g`)]].join(o("，",", "))}var P$=50;function hm(e){let t=0,n=[...e],r=n.findIndex(s=>(t+=s>"⹿"?2:1)>P$);return r<0?e:`${n.slice(0,r).join("")}…`}function us({of:e,names:t,onPaper:n,isSynthetic:r,children:s}){let i=n?["zh","en"]:[lt()],a=g=>i.map(y=>c`<span lang=${y}>${gl(y,g)}</span>`),l=(g,y)=>a(()=>o(g,y)),d=g=>_(t?.get(g),g),m=()=>e.verifier?[d(e.verifier),...e.filed?[gm(e.filed)]:[]].join(o("，",", ")):o("自行声明，未经核查","Self-declared"),u=e.state==="neutral",p=g=>g?c`<bdi>${hm(g)}</bdi>`:a(()=>o("未说明","Not stated")),f=a(()=>o("详见排放清单","See the inventory")),h=[[l("核算边界","Boundary"),e.said?p(e.said.boundary):f],...e.said?[[l("排除项","Exclusions"),p(e.said.left_out)]]:[],[l("核查","Verified by"),a(m)],[l(u?"完成抵消":"截至",u?"Fully offset on":"As of"),a(()=>gm(e.time))],[l("抵消方式","Offset by"),a(()=>R$(e))],...n?[]:[[l("编号","ID"),c`<code>${e.id}</code>`]],[l("签名单位","Signed by"),c`<b>${e.signers.map(d).join(" · ")}</b>`]];return c`<section class="sheet door ${n?"bilingual":""}" data-inventory=${e.state}>
    <div class="lead" data-fact data-mark="checked">
      ${r&&c`<${Xn} />`}
      <h1 class=${hm(e.title)===e.title?null:"long"}><bdi>${e.title}</bdi></h1>
      <p>${a(()=>Lt(e.from,e.to))}</p>
      <p class="claim">${u?l("碳中和","Carbon neutral"):l("碳排放公示","Emissions statement")}</p>
      <p>${a(()=>O$(e))}</p>
    </div>
    <dl class="facts">
      ${h.map(([g,y])=>c`<div data-fact data-mark="checked"><dt>${g}</dt><dd><span>${y}</span></dd></div>`)}
    </dl>
    ${s}
  </section>`}async function j$({leaf:e}){let t=e?.type==="credit.retire",n=`v1/retirements/${e?.id}/certificate`,r=t?(await le(n)).verify:"";return no(r,de())}async function A$(e){let{policy:t}=await Zt(),n=`v1/inventories/${encodeURIComponent(e)}`,{leaf_index:r}=await le(n),s=await Jt(`${n}/code`,"text/plain").catch(p=>{if(p instanceof He&&p.problem.code==="not_found")return null;throw p});if(!s)return"no_code";let i=(await s.text()).trim(),a=await Xt(p=>Qn(i,t,p));Qt(a);let l=ms(a);if(l?.id!==e)return Ne("leaf","the code is for another inventory");let{leaf:d,body:m}=await ht(r);d.id!==e&&Ne("leaf","another entry has filed this inventory");let u=`${a.receipts[0]?.checkpoint?.origin} ${a.index}`;return{text:i,shown:{...l,filed:d.time,said:m},pages:await j$(a),place:u}}var M$=({text:e,pages:t,place:n,shown:r})=>c`<figure>
    <${ut} text=${Fr(e,t)} title=${o("证明的二维码","QR code of this sheet")} />
    <figcaption>
      ${t?c`<span lang="zh">手机扫码验真，离线也可验证。</span> <span lang="en">Scan it to see whether this is genuine, even without a network.</span>`:c`<span lang="zh">在任一记账单位网站的“证书验真”页面扫码，离线也可验证。</span>
            <span lang="en">Scan it on the page “Verify a certificate” of any member, even without a network.</span>`}
      ${" "}<code>${n} ${r.id}</code>
    </figcaption>
  </figure>`,I$=({id:e})=>c`<div class="note" role="status">
    <p><b>${o("暂无可打印的证明","There is no sheet to print yet")}</b></p>
    <p>
      ${o("最近一条抵消记录超出二维码容量（如一次提交了大量绿证）。再注销一笔减排量后即可打印。","The latest offset entry is too large for a QR code, for example because it lists many green certificates. The sheet becomes available after the next retirement.")}
    </p>
    <p><a href=${E("inventory",e)}>${o("查看清单","View the inventory")}</a></p>
  </div>`;function $m({id:e}){let t=nn(),n=Yn(),{value:r,check:s,problem:i}=F(`door ${e}`,()=>A$(e));return!r&&!s&&!i?X():r==="no_code"?c`<article><${I$} id=${e} /></article>`:c`<article>
    ${s&&c`<${dt} check=${s} />`}
    ${i&&c`<${Z} problem=${i} />`}
    ${r&&c`<${Nd} id=${e} /><${us} of=${r.shown} names=${t} isSynthetic=${n} onPaper><${M$} ...${r} /><//>`}
    ${r&&c`<p class="below"><button onClick=${()=>print()}>${o("打印","Print")}</button></p>`}
  </article>`}function ym({rest:[e="",t]}){let n=e.toLowerCase();return t==="sheet"?c`<${$m} id=${n} />`:c`<${fm} id=${n} />`}b();b();var bm=5,ps=e=>q(e.map(({grams:t})=>t)),Jo=e=>q(e.map(({rounded:t})=>t)),zo=(e,t)=>({key:e,grams:ps(t),rounded:0n}),_$=(e,t)=>+!e.key-+!t.key||Number(t.grams-e.grams),na=(e,t)=>t>0?(e/t-1)*100:null,fs=({region:e})=>!e||/^(CN|\d{4}00)$/.test(e)?"":e,Rn=e=>e?tn(e):o("未分区","No district"),Pn=e=>e||o("其他场景","Other activity"),Ko=({methodology:e},t)=>mt(e,t.methodologies.find(n=>n.methodology===e)?.title);function yo(e,t){let n=new Map;for(let r of e){let s=t(r);n.get(s)?.push(r)||n.set(s,[r])}return n}function gs(e,t,n,r=new Map){for(let a of e)a.rounded=a.grams-(a.grams%n+n)%n;let s=({key:a,grams:l,rounded:d})=>l-d+(r.get(a)??0n),i=e.filter(({grams:a,rounded:l})=>a!==l).sort((a,l)=>Number(s(l)-s(a)));for(let a of i.slice(0,Number((t-Jo(e))/n)))a.rounded+=n;for(let a of e)r.set(a.key,s(a))}function wm(e,[t,n,r]){let[s,i]=[ps(n),ps(r)];return{...zo(e,t),change:na(Number(s),Number(i)),difference:s-i}}function ta(e,t){let n=e.map(s=>yo(s,t));return[...new Set(n.flatMap(s=>[...s.keys()]))].map(s=>wm(s,n.map(i=>i.get(s)??[]))).sort(_$)}function V$(e,t,n,r){let s=ta(e,p=>Ko(p,t)).map(({key:p})=>p),i=s.length>bm?s.slice(0,bm-1):s,a=p=>i.includes(Ko(p,t))?Ko(p,t):"",l=ta(e,a),d=yo(e[0],p=>`${fs(p)} ${a(p)}`),m=ta(e,fs).map(p=>({...p,byActivity:l.map(({key:f})=>zo(f,d.get(`${p.key} ${f}`)??[]))}));gs(m,n,r);let u=new Map;for(let p of m)gs(p.byActivity,p.rounded,r,u);for(let p of l)p.rounded=p.grams-(u.get(p.key)??0n);return{districts:m,activities:l}}function vm(e,t){let n=t.cells.filter(({scheme:x})=>!e.scheme||x===e.scheme),r=yo(n,({month:x})=>x??""),s=x=>x.flatMap(V=>r.get(V)??[]),i=e.today.slice(0,7),a=[...r.keys(),i].filter(Boolean).sort(),[l=i,d=i]=[a[0],a.at(-1)],m=Hn(e.period),u=m.filter(x=>x>=l&&x<i),p=u.map(x=>Pr(x,-m.length)),f=p.every(x=>x>=l)?p:[],h=s([""]).filter(({year:x})=>x===e.period),g=[s(m).concat(h),s(u),s(f)],y=wm("",g),C=jr(l,d).map(x=>zo(x,s([x]))),T=Math.max(...[y,...C].map(({grams:x})=>`${x}`.length)),R=Math.max(0,Math.min(3,11-T)),M=10n**BigInt(6-R);y.rounded=ur(y.grams,M);let[D,I]=[zo("",h),zo("",s([""]).filter(({year:x})=>x!==e.period))],$=ps(n);gs([...C.filter(({key:x})=>m.includes(x)),D],y.rounded,M),gs([...C.filter(({key:x})=>!m.includes(x)),I],ur($,M)-y.rounded,M);let w=e.today<=e.to;return{report:e,sums:t,isRunning:w,total:y,history:C,cumulative:$,finished:u,before:f,cells:g[0],...V$(g,t,y.rounded,M),city:Ul([...new Set(n.map(({region:x})=>x??""))]),undated:{all:D.rounded+I.rounded,own:D.rounded},perDay:w||!u.length?null:y.grams/BigInt(ac(u)),perAccount:e.accounts.active?y.grams/BigInt(e.accounts.active):null,tonnes:x=>{let[V="",O=""]=xe(ur(x,M),6,R).split(".");return R?`${V}.${O.padEnd(R,"0")}`:V}}}b();b();function Ie(e){let t=ue(e);return t.slice(0,10)===ue(Date.now()).slice(0,10)?t.slice(11,16):ne(e)}function qt(e){let[t,n=""]=xe(e,6,6).split(".");return`${t}.${n.padEnd(2,"0")}`}var ce=(e,t)=>t==="CNY"?qt(e).replace(/^−?/,"$&¥"):`${qt(e)} ${t}`,Pt=(e,t)=>_(e)+(t>1?` × ${t}`:""),me=e=>`${k(e)} ${o("积分","points")}`,bo=e=>o(`${e} 号收银台`,`till ${e}`),km=({name:e,number:t})=>_(e)+(t?` · ${bo(t)}`:"");function oa(e,t){let n=Ie(e.sold_at??e.confirmed_at??0),s=e.sold_by===t.key?o("本机","this till"):e.till?bo(e.till):"",i=s?o(`已于 ${n} 核销（${s}）`,`Sold at ${n} by ${s}`):o(`已于 ${n} 核销`,`Sold at ${n}`);return e.state==="refunded"?i+o("，并已退款",", and refunded"):i}function xm(e,t,n){let{state:r,hold_until:s}=e;return r==="released"?o("顾客已取消，积分已退回","The customer cancelled the order"):r==="expired"||r==="reserved"&&s<=n?o(`兑换已于 ${Ie(s)} 过期，请顾客重新兑换`,`The order expired at ${Ie(s)}. Ask the customer to redeem again`):r==="reserved"?"":oa(e,t)}b();var dn=e=>({signed:o("已联署","Signed"),log:o("未联署，可复算","Unsigned, auditable"),node:o("未联署","Unsigned")})[e],jt=({sums:e})=>e.isSigned?"signed":"node",Sm="M3 8a5 5 0 1 0 10 0A5 5 0 1 0 3 8",D$={signed:"M3 8.5l3.5 3.5L13 4.5",log:`${Sm}M3 8h10`,node:Sm},wo=(e,t=dn(e))=>c`<span class="mark ${e==="signed"?"checked":""}" data-source=${e} title=${dn(e)}>
    <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${D$[e]} /></svg>
    <span class=${t?"":"unseen"}>${t||dn(e)}</span>
  </span>`,vt=(e,t,n)=>c`<h2><span>${e}</span> ${t&&wo(t)}</h2><small>${n}</small>`,vo=(...e)=>e.filter(Boolean).join(o(""," "));function jn({head:e,rows:t,totals:n=[],printed:r=1/0,rest:s}){if(!t.length)return null;let i=t.length>r?r-1:1/0,a=([d,...m],u)=>c`<tr class=${u}><th scope="row">${d}</th>${m.map((p,f)=>c`<td data-label=${e[f+1]}>${p}</td>`)}</tr>`,l=t.length-i;return c`<table>
    <thead><tr>${e.map(d=>c`<th scope="col">${d}</th>`)}</tr></thead>
    <tbody>
      ${t.map((d,m)=>a(d,m<i?"":"noprint"))}
      ${l>0&&a([o(`其余 ${l} 项`,`${l} more`),...s?.(i)??[]],"r-paper")}
      ${n.map((d,m)=>a(d,m?"":"r-total"))}
    </tbody>
  </table>`}var hs=e=>[...yo(e,({currency:t})=>t)].map(([t,n])=>ce(q(n.map(({value:r})=>r)),t)).join(" + "),ra=()=>[["awarded",o("已发放","Awarded")],["redeemed",o("已兑换","Redeemed")],["expired",o("已过期","Expired")],["revoked",o("已收回","Revoked")],["outstanding",o("未兑付","Outstanding")]],bs=e=>e.some(({step:t,total:n})=>t!=="1"&&n.awarded!==null)?"node":"log",ws=({points:e})=>e.map(t=>t.step==="1"||t.total.awarded!=="0"?t:{...t,total:{...t.total,awarded:null,expired:null,revoked:null,outstanding:null},period:{...t.period,awarded:null}}),sa=({access:e,k:t},n)=>e==="public"?o("仅登记机构可见","Registrar only"):o(`为保护个人信息，发放量以 ${n} 积分为单位向下取整，且只计入至少 ${t} 户获得积分的月份，目前不足一个单位`,`For privacy, awards are shown in steps of ${n} points, from months in which at least ${t} accounts earned, and have not reached the first step`);function Go(e,t){return e.some(n=>t(n)===null)?"—":hs(e.map(n=>({currency:n.currency,value:BigInt(t(n)??0)*BigInt(n.micro_per_point)})))}function N$(e){let t=ws(e);if(!t.length)return c`<section>${vt(o("暂无积分计划","No points programme"),null,"")}</section>`;let n=ra().filter(([g])=>g!=="revoked"||t.some(({total:y})=>Number(y.revoked))),r=g=>n.map(([y])=>Go(g,({total:C})=>C[y])),s=g=>[c`${_(g.title,g.programme)}<small>${ce(g.micro_per_point,g.currency)}${o("/积分"," a point")}</small>`,...n.map(([y])=>c`${Go([g],({total:C})=>C[y])}<small class="noprint">${g.total[y]!==null&&k(g.total[y])+o(" 积分"," pts")}</small>`)],i=t.filter(({total:g})=>g.outstanding===null),a=i.length>0,l=sa(e,[...new Set(i.map(g=>k(g.step)))].join(o(" 或 "," or "))),d=k(Math.max(...t.map(g=>Number(g.step)))),m=bs(t),u=(m==="node"&&!a?o("约合 "," about "):o("折合 "," "))+Go(t,({total:g})=>a?g.redeemed:g.outstanding),[p,f]=[Go(t,({period:g})=>g.awarded),Go(t,({period:g})=>g.redeemed)],h=(a?"":o(`发放 ${p}、`,`${p} awarded, `))+o(`兑换 ${f}`,`${f} redeemed`);return c`<section class="r-points">
    ${vt((a?o("累计已兑换积分","Points redeemed to date:"):o("未兑付积分","Points outstanding:"))+u,m,o(`开办以来累计，其中本期入账：${h}`,`Since the start. Booked in this period: ${h}`))}
    ${jn({head:[o("积分计划","Programme"),...n.map(([,g])=>g)],rows:t.map(s),totals:[[o("合计","Total"),...r(t)]],printed:4,rest:g=>r(t.slice(g))})}
    <small>${vo(a&&o(`“—”：${l}。`,`Dashes: ${l.toLowerCase()}.`),m==="node"&&o(`为保护个人信息，除已兑换外均经取整，取整单位最大为 ${d} 积分。`,`For privacy, all but redeemed points are rounded, in steps of up to ${d} points.`))}</small>
  </section>`}var Tm=["paid","open","closed"],ia=e=>({open:o("未关账","Open"),closed:o("待付款","Due"),paid:o("已付款","Paid")})[e],aa=({debts:e,debts_omitted:t,k:n})=>e?o(`金额向下取整，保留期内顾客不足 ${n} 户或金额过小的往来不列出（共 ${t} 笔）。付款以对账单为准。本表不公开。`,`Rounded down. Small debts and those with fewer than ${n} customers in the retained history are left out (${t}). Pay by the statement. Not public.`):o("仅登记机构可见。","Only the registrar sees this table.");function E$(e){let t=({state:m})=>m!=="paid",n=m=>Number(q(m.filter(t).map(({value:u})=>u))),r=e.debts??[],s=[...yo(r,({debtor:m,creditor:u})=>`${m} ${u}`).values()].sort((m,u)=>n(u)-n(m)),i=m=>[...Tm.map(u=>hs(m.filter(({state:p})=>p===u))||"—"),c`<b>${hs(m.filter(t))||"—"}</b>`],a=([m])=>`${_(m?.debtor_name,m?.debtor)} → ${_(m?.creditor_name,m?.creditor)}`,l=hs(r.filter(t)),d=e.debts?o("暂无可列示的待结算往来","No unpaid debt is large enough to list"):o("成员间往来","Who owes whom");return c`<section class="r-debts">
    ${vt(l?o(`成员间待结算至少 ${l}`,`Members owe at least ${l}`):d,e.debts&&"node",o("各月轧差后净额，含本期及其他未付清的月份","Monthly net amounts, for this period and all unpaid months"))}
    ${jn({head:[o("付款方 → 收款方","Debtor → creditor"),...Tm.map(ia),o("应付","Owed")],rows:s.map(m=>[a(m),...i(m)]),totals:[[o("合计","Total"),...i(r)]],printed:6,rest:m=>i(s.slice(m).flat())})}
    <small>${aa(e)}</small>
  </section>`}var Cm=["missing","delivered","not_due","never","ended"],$s=({state:e})=>e==="missing",Yo=e=>_(e.provider_name,e.provider),ys=({state:e})=>({missing:o("未到","Missing"),delivered:o("已到","Received"),not_due:o("未到期","Not due"),never:o("从未报送","Never sent"),ended:o("已停报","Ended")})[e];function Om(e){let t=e.at(-1);if(!t)return"";let n=pr(ze(t.from),ze(t.to));return e.length===1?n:o(`${n}等 ${e.length} 个时段`,`${n} and some earlier days`)}function Rm({deliveries:e,gaps:t}){let[n,...r]=e.filter($s),s=n&&mt(n.methodology,n.title),i=r.length?o(`等 ${r.length+1} 项`,` and ${r.length} more`):"";return[n?o(`${Yo(n)}（${s}）${i}数据未到`,`Data is overdue from ${Yo(n)} (${s})${i}`):"",t.length?o(`${Om(t)}无任何单位报送`,`No provider has reported ${Om(t)}`):""].filter(Boolean)}function L$(e){let{days:t,last:n}=e,r=t.replaceAll("0","").length,s=l=>[...t].map((d,m)=>d===l?`M${m*10} 0h8v8h-8z`:"").join(""),i=n?Ct(ze(n.day)):"",a=[n&&o(`止于${i}的批次共 ${k(n.records)} 条`,`${k(n.records)} in batches ending ${i}`),n?.waiting&&o(`${k(n.waiting)} 条待核证`,`${k(n.waiting)} pending`),n?.duplicates&&o(`重复 ${k(n.duplicates)} 条`,`${k(n.duplicates)} duplicate`)];return[Yo(e),mt(e.methodology,e.title),c`<svg class="r-strip" viewBox="0 0 310 8" role="img" aria-label=${o(`${r} 天有数据`,`Days with data: ${r}`)}><path d=${s("0")} /><path d=${s("1")} /></svg>`,$s(e)?c`<b class="r-late">${ys(e)}</b>`:ys(e),a.filter(Boolean).join(o("，",", "))||"—"]}function F$({deliveries:e}){let t=[...e].sort((s,i)=>Cm.indexOf(s.state)-Cm.indexOf(i.state)),n=e.filter(({state:s})=>s==="delivered").length,r=n+e.filter($s).length;return c`<section class="r-deliveries">
    ${vt(r?o(`昨日数据应到 ${r} 份，实到 ${n} 份`,`Yesterday's data: ${n} of ${r} deliveries received`):o("昨日没有应到的数据","No delivery was due yesterday"),"node",o("是否应到按以往报送间隔推算。人数过少而暂缓报送的，也显示为未到。","Due dates are inferred from past deliveries. Records held back for having too few people also show as missing."))}
    ${jn({head:[o("报送单位","Provider"),o("场景","Activity"),o("近 31 天有数据的日期","Days with data, last 31"),o("昨日数据","Yesterday"),o("最新数据","Latest data")],rows:t.map(L$),printed:8,rest:s=>["","",`${t.slice(s).filter($s).length} ${o("项未到","missing")}`,o("详见 Excel","See the XLSX")]})}
  </section>`}function B$(e,t){let n=[[jt(e),o("核证减排量（含缓冲储备）","Reductions, including the buffer")],["log",o("开户数、记录条数","Accounts, records")],["node",o("活跃户数、往来、报送情况","Active accounts, debts, deliveries")],[bs(ws(e.report)),o("积分","Points")]],r=(i,a)=>[wo(i),n.filter(([l])=>l===i).map(([,l])=>l).join(o("、",". "))||"—",a],s=vo(e.sums.isSigned&&o(`联署成员：${t}。`,`Signed by ${t}.`),o("签名证明各方账目一致；行为是否真实，由核查机构负责。","Signatures prove that members agree on the totals. Verifiers check that the activity took place."));return c`<section class="r-legend">
    ${vt(o("哪些数字有成员签名","Which figures members signed"),null,s)}
    ${jn({head:[o("标记","Mark"),o("数字","Figures"),o("依据","Basis")],rows:[r("signed",o("成员各自汇总后共同签名","Members each computed and signed the totals")),r("log",o("本节点按公开账目统计，任何人可复算","Counted by this node from the public log")),r("node",o("本节点统计或推算","Counted or inferred by this node alone"))]})}
  </section>`}var Pm=(e,t)=>c`<div class="r-columns r-even">${N$(e.report)}${E$(e.report)}</div>${F$(e.report)}${B$(e,t)}`;b();var W$=20,q$=20,An=e=>`${Math.abs(e).toFixed(1)}%`,Xo=(e,t)=>t>0?An(100*Number(e)/Number(t)):"—",jm=e=>Math.abs(e)<.05;function la(e){return e===null?"—":jm(e)?o("持平","0.0%"):(e>0?"+":"−")+An(e)}function U$({total:e,activities:t,finished:n,before:r,isRunning:s}){let[i]=t,{change:a}=e;if(!i)return o("本期暂无已公布的减排量。","Nothing is published for this period.");if(a===null){let[p,f]=[Pn(i.key),Xo(i.grams,e.grams)];return e.grams>0n?o(`${p}贡献最大，占 ${f}。`,`${p} leads with ${f}.`):""}let[l,d]=[s?kn(n)+o("",": "):"",kn(r)];if(jm(a))return l+o(`与${d}持平。`,`Level with ${d}.`);let[m=i]=[...t].sort((p,f)=>a*Number(f.difference-p.difference)),u=Pn(m.key);return a>0?l+o(`比${d}增长 ${An(a)}，增量主要来自${u}。`,`Up ${An(a)} on ${d}. ${u} rose most.`):l+o(`比${d}下降 ${An(a)}，主要因为${u}减少。`,`Down ${An(a)} on ${d}. ${u} fell most.`)}function ca({report:{today:e,provisional_until:t},isRunning:n}){if(n)return o("本期尚未结束，数据还会增加。","The period is still running.");if(e>t)return o("报送已截止，此后只因核证或更正而调整。","Reporting is closed. Only verdicts and corrections can change this.");let r=Ct(ze(t));return o(`初步数：本期记录最晚可补报至 ${r}。`,`Provisional: providers can report until ${r}.`)}function H$(e){let{report:t,sums:n,total:r,isRunning:s}=e,[i,a,l]=[vn(t.period),e.tonnes(r.grams),n.signers.length],d=e.activities.flatMap(({key:p,change:f})=>f!==null&&f<=-W$?[Pn(p)+o("环比下降 "," fell by ")+An(f)]:[]),m=[...Rm(t),...d].slice(0,3),u=n.isSigned?o(`${l} 家成员已联署，签名已在本机验证`,`Signed by ${l} ${l===1?"member":"members"}, checked by this browser`):o("未联署：近期签名的成员不足","Unsigned: too few members have signed recently");return c`<div>
    <h2 class="r-headline">
      ${s?o(`${i}至今，核证减排`,`Verified reductions in ${i} so far`):o(`${i}，核证减排`,`Verified reductions in ${i}`)}
      <span><b data-total style=${{"--digits":a.length}}>${a}</b> ${o("吨二氧化碳","t of CO₂")}</span>
      ${U$(e)}
    </h2>
    <p>${wo(jt(e),u)}<small>${ca(e)}</small></p>
    ${m.length>0&&c`<div class="r-attention"><b class="r-late">${o("需要关注","Attention")}</b><ol>${m.map(p=>c`<li>${p}</li>`)}</ol></div>`}
  </div>`}function z$(e){let t=10**Math.floor(Math.log10(Math.max(1,e)));return t*([1,2,5].find(n=>n*t>=e)??10)}function K$(e){let{report:t,history:n,undated:r,tonnes:s}=e,i=Hn(t.period),a=Math.max(0,n.filter(({key:I})=>I<=t.to).length-12),l=n.slice(a,a+12),[d,m,u]=[255,215,576/Math.max(7,l.length)],p=Math.floor((u-11)/9),f=Math.max(1,...l.map(({grams:I})=>Number(I))),h=z$(f/(p*24)),g=Math.min(18,m/Math.ceil(f/h/p)),y=p*9+4,C=({key:I,grams:$,rounded:w},x)=>{let V=Math.max(0,Math.round(Number($)/h)),O=d-Math.ceil(V/p)*g-4,L=Array.from({length:V},(fe,K)=>`M${3.25+K%p*9} ${d-.75-(Math.floor(K/p)+1)*g}h6.5v${g-3}h-6.5z`),U=t.gaps.some(({from:fe,to:K})=>fe.slice(0,7)<=I&&I<=K),we=x===0||I.endsWith("-01")?I.slice(0,4):"";return c`<a href=${It("period",I)} class=${i.includes(I)?"r-on":""} transform="translate(${x*u+(u-y)/2})">
      <path class="r-front" d="M0 ${O}h${(V%p||p)*9+4}v${V&&g}H${y}V${d}H0z" />
      <path class="r-windows" d=${L.join("")} />
      ${U&&c`<path class="r-gap" d="M.5 ${O-24}V0M${y-.5} ${O-24}V0" />`}
      <text x=${y/2} y=${d+21}>${cc(I)}</text>
      <text x=${y/2} y=${O-7}>${s(w)}</text>
      <text x=${y/2} y=${d+41} class="r-note">${t.today.startsWith(I)?o("进行中","so far"):we}</text>
    </a>`},[T,R]=[De(n[0]?.key??""),s(e.cumulative)],M=Jo(n)-Jo(l),D=Math.max(...l.map(({rounded:I})=>s(I).length));return c`<div>
    ${vt(o(`${T}以来累计 ${R} 吨`,`${R} t since ${T}`),jt(e),o("按行为发生月份统计，已扣除公布的更正。单位：吨","Tonnes by month of activity, net of published corrections"))}
    <svg class="r-houses" viewBox="0 0 576 300" role="group" aria-label=${o("各月核证减排量","Reductions by month")} style=${{"--fit":`${1.6*u/D}px`}}>${l.map(C)}</svg>
    <p class="r-key">
      <span><i></i>${o(`本期，每格 ${Ke(h)}`,`This period. One window is ${Ke(h)}`)}</span>
      ${t.gaps.length>0&&c`<span><i class="r-gap"></i>${o("有日期未报送，不估算","Days without data, not estimated")}</span>`}
      ${M!==0n&&c`<span>${o(`其他月份 ${s(M)} 吨`,`Other months: ${s(M)} t`)}</span>`}
      ${(r.all!==0n||r.own!==0n)&&c`<span>${o(`未分月 ${s(r.all)} 吨，计入本期 ${s(r.own)} 吨`,`No month: ${s(r.all)} t, with ${s(r.own)} t counted in this period`)}</span>`}
    </p>
  </div>`}function J$({accounts:{active:e,opened:t,pruned:n},access:r,k:s}){return n?["—",o("已超出保留期","Past the retention period")]:e===null?["—",r==="public"?o("仅登记机构可见","Registrar only"):o("正在统计","Being counted")]:e?[`${k(e)}+`,o(`至少占开户数 ${Xo(e,t)}`,`≥ ${Xo(e,t)} of accounts`)]:[`<${s}`,""]}function G$(e,t){let{report:n,perAccount:r,perDay:s}=e,{accounts:i,records:a,waiting:l,k:d}=n,m=(y,C,[T,R],M)=>c`<div>${y} ${wo(C,"")}<b>${T} <span>${T!=="—"&&R}</span></b><small>${M}</small></div>`,[u,p]=J$(n),f=t&&!e.isRunning&&e.before.length?na(a,t.records):null,h=o("按碳账户统计，不等于人数。","Accounts, not people."),g=Number(l.tonnes)?o(`，约 ${l.tonnes} 吨（未联署）`,`, about ${l.tonnes} t (unsigned)`):"";return c`<section>
    ${r===null?vt(o(`累计开户 ${k(i.opened)} 户`,`Accounts opened: ${k(i.opened)}`),"log",h):vt(o(`${u} 户参与，户均减排至多 ${Ke(r)}`,`${u} accounts took part, saving an average of at most ${Ke(r)}`),"node",vo(h,o(`活跃户数按 ${d} 户向下取整，户均量为上限。`,`Active accounts are rounded down to a multiple of ${d}, so the average is an upper bound.`)))}
    <div class="r-stats">
      ${m(o("累计开户","Accounts"),"log",[k(i.opened),o("户","")],o(`本期新增 ${k(i.new)} 户`,`${k(i.new)} new`))}
      ${m(o("本期活跃","Active"),"node",[u,o("户","")],p)}
      ${m(o("低碳行为","Records"),"log",[k(a),o("次","")],f===null?o("无可比数据","No comparison"):o("环比 ","Change: ")+la(f))}
      ${m(o("日均减排","Per day"),jt(e),s===null?["—"]:yl(s),e.isRunning?o("期末计算","After the period ends"):o("按自然日计算","Calendar days"))}
      ${m(o("本期待核证","Pending records"),"log",[k(l.records),o("条","")],o(`${k(l.batches)} 个批次`,`Batches: ${k(l.batches)}`)+g)}
    </div>
  </section>`}var Y$=e=>e<.7?`color-mix(in srgb, #ffc53d ${Math.round(e/.007)}%, #fffbef)`:`color-mix(in srgb, #e08e00 ${Math.round((e-.7)/.003)}%, #ffc53d)`;function X$({city:e,tonnes:t,total:n},r){let[s]=r;if(!s)return null;let i=ql(e),a=i!==null&&r.every(({key:m})=>i.includes(m)),l=m=>{let u=r.find(({key:f})=>f===m),p=u&&{color:"#13211a",background:Y$(Number(u.grams)/Number(s.grams))};return m?c`<div style=${p}>${Rn(m)}<b>${u?t(u.rounded):"—"}</b></div>`:c`<span></span>`},d=Xo(q(r.slice(0,3).map(({grams:m})=>m)),n.grams);return c`<div class="r-map">${(a?i:r.slice(0,q$).map(({key:m})=>m)).map(l)}</div>
    <p class="r-ramp">0<i></i>${t(s.rounded)}<span>${a?o("方位示意，非地图","Schematic map"):o("按减排量排列","Largest first")}</span></p>
    ${r.length>3&&c`<p>${o(`前三个区合计占 ${d}。`,`The top three districts have ${d}.`)}</p>`}`}function Q$(e){let{districts:t,activities:n,total:r,finished:s,before:i,tonnes:a}=e;if(!t.length)return null;let l=t.filter(({key:g,grams:y})=>g&&y>0n),[d,m]=[Rn(l[0]?.key??""),Xo(l[0]?.grams??0n,r.grams)],u=(g,y,{rounded:C,change:T})=>[g,...y.map(R=>R.grams||R.rounded?a(R.rounded):"—"),c`<b>${a(C)}</b>`,la(T)],[p,f]=[o("合计","Total"),o("环比","Change")],h=vo(i.length>0&&o(`环比为${kn(s)}对${kn(i)}。`,`Change compares ${kn(s)} with ${kn(i)}.`),t.some(({key:g})=>!g)&&o("“未分区”为按全市报送或合并公布的数量。","“No district” was reported citywide, or published only in aggregate."),o("“—”表示暂无公布数据。末位已作舍入调整，分项之和等于合计。","A dash: nothing published. Last digits are rounded so that parts add up."));return c`<section class="r-districts">
    ${vt(l.length?o(`${d}最多，占 ${m}`,`${d} leads with ${m}`):o("暂无分区数据","No figures by district"),jt(e),o("按批次所属行政区统计。单位：吨","Tonnes by the district of each batch"))}
    <div class="r-columns">
      <div>${X$(e,l)}<small>${h}</small></div>
      ${jn({head:[o("行政区","District"),...n.map(({key:g})=>Pn(g)),p,f],rows:t.map(g=>u(Rn(g.key),g.byActivity,g)),totals:[u(p,n,r),...i.length?[[f,...n.map(({change:g})=>la(g)),null,null]]:[]],printed:17,rest:g=>{let y=t.slice(g);return[...n.map((C,T)=>y.flatMap(R=>R.byActivity[T]??[])),y].map(C=>a(Jo(C))).concat("")}})}
    </div>
  </section>`}var Am=(e,t)=>c`<section class="r-columns r-top">${H$(e)}${K$(e)}</section>${G$(e,t)}${Q$(e)}`;b();var it=(e=null)=>e===null?null:BigInt(e),At=e=>e===null?null:{micro:BigInt(e)},Mm=e=>e.map(({from:t,to:n})=>t===n?t:`${t} – ${n}`).join(", "),Im=()=>o("是否联署","Signed by members");function ko(e,t,n,r,s=[]){let i=a=>[...a,dn(t)];return{name:e,rows:[[...n,Im()],...r.map(i)],totals:s.map(i)}}function Z$(e,t,n){let{report:r,sums:s,total:i}=e,{accounts:a,waiting:l,k:d}=r,[m,u,p]=[dn(jt(e)),dn("log"),dn("node")],f=g=>r.access==="public"?o("仅登记机构可见","Registrar only"):g,h=[[o("指标","Figure"),o("数值","Value"),Im(),o("说明","Note")],[o("账本","Ledger"),t,null,r.scheme],[o("报告期","Period"),vn(r.period),null,ca(e)],[o("核证减排量（吨）","Verified reductions (t)"),At(i.grams),m,o("按行为发生月份，已扣除公布的更正","By month of activity, net of published corrections")],[o("环比（%）","Change (%)"),i.change,m,o("只比较已结束的月份","Finished months only")],[o("开办至今累计减排量（吨）","From the start to today (t)"),At(e.cumulative),m],[o("日均减排（克）","Per day (g)"),e.perDay,m],[o("累计开户","Accounts"),it(a.opened),u],[o("本期新增","New accounts"),it(a.new),u],[o("本期活跃","Active accounts"),it(a.active),p,f(a.pruned?o("已超出保留期","Past the retention period"):o(`按 ${d} 户向下取整`,`Rounded down to a multiple of ${d}`))],[o("户均减排（克）","Per active account (g)"),e.perAccount,p,f(o("上限","Upper bound"))],[o("低碳行为（次）","Records"),it(r.records),u],[o("待核证（条）","Pending records"),it(l.records),u],[o("待核证（批）","Pending batches"),it(l.batches),u],[o("待核证（吨）","Pending (t)"),it(l.tonnes),p,f(o("按整吨计","Whole tonnes"))],[o("无数据的日期","Days without data"),Mm(r.gaps),u],[o("往来","Debts"),null,p,aa(r)],[o("减排量截至","Reductions as of"),{time:ue(s.time)},m,mr()],[o("账本条数","Ledger entries"),it(s.size),m,n]];return{name:o("摘要","Summary"),rows:h,widths:[26,40,22,70]}}function ey(e){let{history:t,cumulative:n,districts:r,activities:s,total:i,cells:a,sums:l}=e,d=jt(e),[m,u,p]=[o("行为发生月份","Month of activity"),o("行政区","District"),o("减排量（吨）","Reductions (t)")],[f,h]=[o("合计","Total"),o("未分月","No month")],g=y=>y.map(({grams:C})=>At(C));return[ko(o("分月","Months"),d,[m,p],[...t.map(({key:y,grams:C})=>[y,At(C)]),[h,At(n-q(t.map(({grams:y})=>y)))]],[[f,At(n)]]),ko(o("分区分场景","Districts"),d,[u,...s.map(({key:y})=>Pn(y)+o("（吨）"," (t)")),p,o("环比（%）","Change (%)")],r.map(y=>[Rn(y.key),...g([...y.byActivity,y]),y.change]),[[f,...g([...s,i]),i.change]]),ko(o("明细","Details"),d,[m,u,o("地区代码","Region code"),o("场景","Activity"),o("方法学","Methodology"),o("碳普惠体系","Scheme"),p],a.map(y=>[y.month??h,Rn(fs(y)),y.region,Ko(y,l),y.methodology,y.scheme,At(y.grams)]))]}function ty(e){let{debts:t,deliveries:n}=e,r=ws(e),[s,i,a,l]=[o("积分计划","Programme"),o("金额","Amount"),o("币种","Currency"),o("取整单位","Rounding step")],d=r.flatMap(h=>{let g=(y,C,T)=>[_(h.title,h.programme),y,it(C)??sa(e,h.step),At(C&&BigInt(C)*BigInt(h.micro_per_point)),h.currency,it(T?1:h.step)];return[...ra().map(([y,C])=>g(C,h.total[y],y==="redeemed")),g(o("本期发放","Awarded in the period"),h.period.awarded,!1),g(o("本期兑换","Redeemed in the period"),h.period.redeemed,!0)]}),m=t?.map(h=>[_(h.debtor_name,h.debtor),_(h.creditor_name,h.creditor),h.month,h.programme,At(h.value),h.currency,At(h.step),ia(h.state)]),u=n.map(h=>[Yo(h),mt(h.methodology,h.title),ys(h),h.last?.day??null,it(h.last?.records),it(h.last?.waiting),it(h.last?.duplicates),Mm(h.gaps)]),p=[o("付款方","Debtor"),o("收款方","Creditor"),o("月份","Month"),s,i,a,l,o("状态","State")],f=[o("报送单位","Provider"),o("场景","Activity"),o("昨日数据","Yesterday"),o("最新数据日期","Latest day"),o("止于该日的批次条数","Records in batches ending that day"),o("待核证","Pending"),o("重复","Duplicates"),o("本期无数据的日期","Gaps in the period")];return[ko(o("积分","Points"),bs(r),[s,o("指标","Figure"),o("积分","Points"),i,a,l],d),...m?[ko(o("往来","Debts"),"node",p,m)]:[],ko(o("报送","Deliveries"),"node",f,u)]}var _m=(e,t,n)=>[Z$(e,t,n),...ey(e),...ty(e.report)];var ny=2e3,oy=1e4,Vm="";function Dm(e,t,n){let[r,s]=S(0),i=F(e,t,r);return z(()=>{let l=(i.value?n(i.value):i.problem?.status===503)?setTimeout(()=>s(d=>d+1),ny):void 0;return()=>clearTimeout(l)},[i.value,i.problem]),i}function ry({open:e}){let{isBusy:t,run:n,fault:r}=H(),s=i=>{i.preventDefault();let a=new FormData(i.currentTarget);n(async()=>{let l=`${a.get("token")} ${await a.get("file").slice(0,oy).text()}`,[d]=/\btm1\.[\w-]+\.[\w-]+/.exec(l)??[];if(!d)throw new Error(o("未找到令牌。令牌以 tm1. 开头。","No token found. A token begins with tm1."));await e(d).catch(m=>{let u=m.problem?.status;throw u===401?new Error(o("令牌无效或已过期，请联系本节点的运营方。","This token is unknown or has expired. Ask the operator of this node.")):u===403?new Error(o("该令牌不属于所选体系的登记机构。","This token does not belong to the selected scheme's registrar.")):m})})};return c`<details class="r-access noprint">
    <summary>${o("当前为公开版，登记机构可登录查看完整报告","Public edition. Registrars sign in for the full report")}</summary>
    <form class="fields" onSubmit=${s}>
      <label>${o("报告令牌（向本节点的运营方索取）","Report token, from the operator of this node")}<input name="token" type="password" autocomplete="current-password" /></label>
      <label>${o("或选择令牌文件","Or choose the token file")}<input name="file" type="file" /></label>
      <button disabled=${t}>${o("登录","Sign in")}</button>${r}
    </form>
  </details>`}var Nm=(e,t,n,r)=>c`<select name=${e} aria-label=${t} value=${n} onChange=${s=>location.hash=It(e,s.currentTarget.value)}>
    ${r.map(([s,i])=>c`<option key=${s} value=${s}>${i}</option>`)}
  </select>`;function sy(e,t,n){let r=Hn(e),s=r.filter(l=>l<=n).at(-1)??r[0]??n,i=new Set([e,...jr(t,Un()).map(l=>ai(l,r.length))]),a=[[1,o("月","Month")],[3,o("季","Quarter")],[12,o("年","Year")]];return c`<div class="r-kinds" role="group" aria-label=${o("统计周期","Length of the period")}>
      ${a.map(([l,d])=>c`<a href=${It("period",ai(s,l))} aria-current=${l===r.length?"true":null}>${d}</a>`)}
    </div>
    ${Nm("period",o("报告期","Period"),e,[...i].sort().reverse().map(l=>[l,vn(l)]))}`}function iy({districts:e,activities:t,sums:n,report:{points:r,debts:s,deliveries:i}}){let a=[...r.map(({title:d})=>d),...(s??[]).map(d=>d.creditor_name),...i.map(d=>d.provider_name)];return a.length+a.filter(d=>ct(_(d)).length>24).length+n.signers.length/2>16||e.length>11||t.length>4}function ay({sums:e,query:t}){let n=e.months.map(({month:w})=>w).sort()[0]??Un(),r=Pr(Un(),n<Un()?-1:0),[s,i]=[t.get("period")??r,t.get("scheme")],[a,l]=S(Vm),d=Dm(`${s} ${i} ${a}`,()=>Ar(s,i,a),({refreshing:w})=>w),m=F(`${s} ${i}`,()=>Ar(lc(s),i)).value,u=(oe("v1/schemes?limit=500").value?.data??[]).map(w=>[w.scheme,_(w.title,w.scheme)]),[p,f,h]=[yn().value,nn(),H()],g=d.value&&vm(d.value,e),y=tn((Ot("city",g?.city??null)??"").replace(/^(11|12|31|50)\d{4}$/,w=>`${w.slice(0,2)}0000`)),C=o(`${y}碳普惠运行报告`,y?`${y} carbon-inclusion report`:"Carbon-inclusion report"),T=[_(p?.genesis.name),u.find(([w])=>w===i)?.[1]].filter(Boolean).join(" · "),R=e.signers.map(w=>_(f.get(w),w)).join(o("、",", ")),M=Gn(p?.genesis.name)&&c`<span class="tag">${o("合成数据","Synthetic data")}</span>`,D=w=>l(Vm=w),I=()=>h.run(async()=>g&&wn(`${C} ${s}`,_m(g,T,R))),$=w=>c`<p class="r-foot ${w===1?"r-paper":""}">
    <span>${o("减排量截至","Reductions as of")} ${ne(e.time)} (${mr()}) · ${T} · ${o(`共 ${k(e.size)} 条`,`${k(e.size)} entries`)}</span>
    <span class="r-paper">${o(`第 ${w} 页，共 2 页`,`Page ${w} of 2`)}</span>
  </p>`;return c`<article class="r-report ${g&&iy(g)?"r-dense":""}" data-period=${g?.report.period} data-access=${g?.report.access}>
    <div class="r-page">
      <div class="r-head">
        <h1>${C}</h1>${M}<b class="r-paper">${vn(s)}</b>
        <div class="r-tools noprint">
          ${sy(s,n,r)}
          ${u.length>1&&Nm("scheme",o("碳普惠体系","Scheme"),i??"",[["",o("全部体系","All schemes")],...u])}
          <button class="quiet" data-xlsx disabled=${!g||h.isBusy} onClick=${I}>${o("导出 Excel","Export XLSX")}</button>
          <button class="quiet" disabled=${!g} onClick=${()=>print()}>${o("打印","Print")}</button>
        </div>
      </div>
      ${a?c`<p class="r-access noprint">${o("完整版，含不公开的数据。","Full edition, with figures that are not public. ")}<button class="plain" onClick=${()=>D("")}>${o("退出登录","Sign out")}</button></p>`:c`<${ry} open=${w=>Ar(s,i,w).then(()=>D(w))} />`}
      ${h.fault}
      ${g?[Am(g,m),$(1)]:Bn(d)??X()}
    </div>
    ${g&&c`<div class="r-page">
      <div class="r-head"><h2>${o("运行现状","Operations")}</h2>${M}<span class="soft">${o("截至","As of")} ${Se(ze(g.report.today))}</span></div>
      ${Pm(g,R)}
      <p class="r-sign r-paper">${[o("制表","Prepared"),o("审核","Reviewed"),o("签发","Approved"),o("日期","Date")].map(w=>c`<span>${w}</span>`)}</p>
      ${$(2)}
    </div>`}
  </article>`}function Em({query:e}){let t=Dm("sums",async()=>({sums:await dc()}),({sums:n})=>!n);return ic(e.get("period")??Un())?t.value?t.value.sums?c`<${ay} sums=${t.value.sums} query=${e} />`:c`<h1>${o("运行报告","Scheme report")}</h1>
    <p role="status">${o("节点正在汇总数据，完成后将自动显示。","The node is still adding up the ledger. The report will appear here.")}</p>`:Ze(t):c`<h1>${o("报告期无效","Invalid period")}</h1>
      <p>${o("报告期应写作 2026-11、2026-Q4 或 2026。","Write a period as 2026-11, 2026-Q4 or 2026. ")}<a href=${E("report")}>${o("查看最新报告","Open the latest report")}</a></p>`}b();b();b();b();var ly=3e3,Ss=`tanji.sent ${de()} `,ma=new Set,da=new Set,ks=[],Lm=0,pa=()=>ma.forEach(e=>e()),Fm=()=>Lm,cy=["sale","refund"];function Bm(){try{return Object.keys(localStorage).filter(n=>n.startsWith(Ss)).map(n=>JSON.parse(localStorage.getItem(n)??"null")).filter(n=>n!==null&&cy.includes(n.about.act))}catch{return[]}}var xs=()=>[...ks,...Bm()].sort((e,t)=>t.signed-e.signed),Ts=e=>xs().find(({about:t,answer:n})=>!n&&t.redemption===e),Wm=e=>xs().find(({about:t,answer:n})=>t.act==="refund"&&t.redemption===e&&!n?.problem),ua=e=>localStorage.setItem(Ss+e.id,JSON.stringify(e)),qm="sold",dy=500,Um=()=>at(qm)??[],Hm=e=>Um().includes(e);function Cs({id:e,about:t,answer:n}){t.act==="sale"&&n&&!n.problem&&je(qm,JSON.stringify([...Um(),t.redemption].slice(-dy))),ks=ks.filter(r=>r.id!==e),localStorage.removeItem(Ss+e),pa()}var my={"Content-Type":"application/json"},uy=3,zm=(e,t,n,r)=>n&&t!==void 0?{time:e,leaf:t,problem:null,expired:r}:"taken";async function py(e,t){let n=`/v1/commands/${e.id}?not_after=${e.not_after}`,{status:r,time:s=W.now(),leaf_index:i,certified:a}=await W.call(n);return r==="applied"?zm(s,i,a):{time:s,leaf:null,problem:t}}async function fy(e){try{let t=`${e.path}?until=certified&wait=${uy}`,{time:n,leaf_index:r,certified:s,result:i}=await W.call(t,my,e.body);return zm(n,r,s,i?.expired)}catch(t){let{problem:n}=t;if(n.retryable)throw t;return n.code==="command_expired"?py(e,n):{time:W.now(),leaf:null,problem:n}}}async function Km(e){if(da.has(e.id))return;da.add(e.id);let t=await fy(e).catch(()=>null);da.delete(e.id),!(!t||localStorage.getItem(Ss+e.id)===null)&&(t==="taken"?e.isTaken||ua({...e,isTaken:!0}):(Lm+=1,ua({...e,answer:t})),pa())}var vs=()=>Bm().filter(({answer:e})=>!e).forEach(e=>{Km(e)});function Jm(e){try{ua(e),Km(e)}catch{let t=o("此浏览器不允许保存数据，因此没有发送。请允许本页保存数据。","This browser stores nothing, so nothing was sent. Allow this page to store data.");ks.push({...e,answer:{time:e.signed,leaf:null,problem:{detail:t}}})}pa()}function Gm(){let[e,t]=S(xs);return z(()=>{let n=()=>t(xs()),r=setInterval(vs,ly);return ma.add(n),addEventListener("storage",n),addEventListener("online",vs),vs(),()=>{clearInterval(r),ma.delete(n),removeEventListener("storage",n),removeEventListener("online",vs)}},[]),e}b();b();var gy=3e3;function Qo(e){let[t,n]=S("");return z(()=>{let r=setTimeout(()=>n(e),gy);return()=>clearTimeout(r)},[e]),t===e}b();var Ym={ask:"",wait:"M5 12h.01M12 12h.01M19 12h.01",good:"M3.5 13l5.5 5.5L20.5 6",bad:"M5 5l14 14M19 5L5 19"},hy=e=>e==="good"?navigator.vibrate?.(80):e==="bad"&&navigator.vibrate?.([90,60,90,60,250]),Ut=()=>o("核销失败","STOP"),$y=({word:e})=>lt()==="zh"?c`<h1 lang="zh"><span>${e.slice(0,-2)}</span>${e.slice(-2)}</h1>`:c`<h1 lang="en">${e}</h1>`;function Be({look:e,word:t="",title:n,ticket:r,children:s}){let[i,a]=S(null);return z(()=>{i&&!i.open&&i.showModal()},[i]),z(()=>{i?.focus(),i&&hy(e)},[i,e,t]),c`<dialog class="screen is-${e}" data-screen=${e} data-ticket=${r} ref=${a} tabindex="-1"
    aria-label=${t||o("兑换","Purchase")} onCancel=${l=>l.preventDefault()}>
    <div class="said" role=${e==="bad"?"alert":"status"}>
      ${Ym[e]&&c`<svg viewBox="0 0 24 24" aria-hidden="true"><path d=${Ym[e]} /></svg>`}
      ${t&&c`<${$y} word=${t} />`}
      ${t===Ut()&&c`<strong>${o("请勿交付","Keep the goods")}</strong>`}
      ${n&&c`<h2>${n}</h2>`}
    </div>
    ${s}
  </dialog>`}function Mn({about:{act:e},answer:t},n){return t?.problem?.code==="command_too_old"?o("结果未知","CHECK"):n==="wait"?o("请稍候","WAIT"):e==="refund"?n==="good"?o("已退款","DONE"):o("退款失败","FAIL"):n==="good"?o("核销成功","SOLD"):Ut()}var In=({about:{title:e,quantity:t}})=>t?Pt(e,t):_(e),Xm=({about:{points:e}},t)=>`${e?`${me(e)} · `:""}${Ie(t)}`;function yy({sent:e,till:t,answer:n}){let{code:r,...s}=n.problem??{},{redemption:i}=e.about,a=r==="redemption_state"&&t&&i,{value:l}=F(`reason ${e.id} ${!!t}`,async()=>a?t.read(`/v1/redemptions/${i}`):null);return r==="command_expired"?o("网络超时，本次操作未生效，请重新扫码。","The request timed out and had no effect. Scan the code again."):r==="command_too_old"?o(`${ne(e.signed)} 的操作已超出账本的保留期，结果未知。请勿重复操作，请核对当月对账单。`,`Outcome unknown: the ledger’s history no longer reaches back to ${ne(e.signed)}. Do not enter this again. Check that month’s statement.`):l?.sold_at&&t?oa(l,t):lo(s)}var Os=({next:e})=>c`<button class="key" data-next onClick=${e}>${o("下一位","Next customer")}</button>`;function by({sent:e,till:t,next:n,answer:r}){return c`<${Be} look="bad" word=${Mn(e,"bad")} title=${In(e)} ticket="bad">
    <p><${yy} sent=${e} till=${t} answer=${r} /></p>
    <p>${Xm(e,r.time)}</p>
    <${Os} next=${n} />
  <//>`}var wy=e=>e?o("节点已入账，未经验证：暂时无法验证签名。","Reported by the node. Its signatures cannot be verified now."):o("节点已入账，未经验证：正在验证签名。","Reported by the node. Its signatures are still being verified.");function vy({points:e,expired:t}){if(!t)return null;let[n,r]=[k(t),k(BigInt(e)-t)];return c`<p data-expired>
    <b>${o(`其中 ${n} 积分已过期，顾客实际收到 ${r} 积分。`,`${n} of these points had expired. The customer gets ${r}.`)}</b>
  </p>`}function ky({sent:e,next:t,answer:n,leaf:r}){let s=Rt([r]),i=Qo(`proof ${e.id}`),[a]=s.leaves,l=s.failed&&s.failed.kind!=="quorum",d=a&&(a.leaf.id!==e.id||a.leaf.outcome!=="applied");return l||d?c`<${Be} look="bad" word=${Mn(e,"bad")} title=${In(e)} ticket="bad">
      <p>
        ${o("节点返回的凭证未通过验证，请改用其他成员单位的节点。","The node’s receipt failed verification. Use another member’s node.")}
        ${s.failed&&` ${yr(s.failed)}`}
      </p>
      <${Os} next=${t} />
    <//>`:!s.isDone&&!i?c`<${Be} look="wait" word=${Mn(e,"wait")} title=${In(e)} ticket="wait">
      <p>${o("正在验证签名","Checking the signatures")}</p>
    <//>`:c`<${Be} look="good" word=${Mn(e,"good")} title=${In(e)} ticket="good">
    <p>${Xm(e,n.time)} ${a&&c`<${se} is="checked" />`}</p>
    ${e.about.act==="refund"&&c`<${vy} points=${e.about.points} expired=${a?Nl(a):BigInt(n.expired??0)} />`}
    ${!a&&c`<p data-told>${wy(s.isDone)}</p>`}
    <${Os} next=${t} />
  <//>`}function xy({about:e,isTaken:t},n){return e.act==="refund"?o("正在退款，请勿重复操作。有结果后这里会自动显示，断网也不会重复退款。","The refund is being sent. Do not enter it again: the result appears here, also after a lost connection."):t?o("积分已扣除，正在等待成员单位联署。请在显示“核销成功”后交付。","The points are deducted, and the sale awaits certification. Keep the goods until this says SOLD."):n?o("网络异常，请暂勿交付。恢复后将自动显示结果，不会重复扣分。可先接待下一位，本单保留在“待处理订单”中。","No connection. Keep the goods: the till retries, and never charges twice. You can serve the next customer meanwhile."):o("正在核销，请暂勿交付","Processing. Keep the goods for now")}function Sy({sent:e,next:t}){let n=Qo(e.id);return c`<${Be} look="wait" word=${Mn(e,"wait")} title=${In(e)} ticket="wait">
    <p>${xy(e,n)}</p>
    ${(n||e.isTaken)&&c`<${Os} next=${t} />`}
  <//>`}function Qm(e){let{answer:t}=e.sent;return t?t.problem?c`<${by} ...${e} answer=${t} />`:c`<${ky} ...${e} answer=${t} leaf=${t.leaf} />`:c`<${Sy} ...${e} />`}var Ty=({answer:e})=>e?e.problem?"bad":"good":"wait";function Zm({kept:e,show:t}){return e.length?c`<section>
    <h2>${o("待处理订单","Pending orders")}</h2>
    <ul class="rows">
      ${e.map(n=>{let r=Ty(n);return c`<li key=${n.id} data-earlier=${r}>
          <time>${Ie(n.signed)}</time>
          <span><b>${In(n)}</b></span>
          <button class="stamp ${r}" onClick=${()=>t(n)}>${Mn(n,r)}</button>
          ${n.answer&&c`<button class="quiet" onClick=${()=>Cs(n)}>${o("知道了","Dismiss")}</button>`}
        </li>`})}
    </ul>
  </section>`:null}b();var Cy="ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";function Rs(e){let t=e.replace(/\s+/g,"").toUpperCase();if(/^[0-9A-F]{32}$/.test(t))return{redemption:t.toLowerCase(),secret:null};if(!/^TJ[A-Z2-7]{42}$/.test(t))return null;let n=Array.from(t.slice(2),a=>Cy.indexOf(a).toString(2).padStart(5,"0")),[,r="",s]=/^(.{208})(..)$/.exec(n.join(""))??[],i=r.replace(/.{4}/g,a=>parseInt(a,2).toString(16));return s==="00"?{redemption:i.slice(0,32),secret:i.slice(32)}:null}function Ps({redemption:e,secret:t},{pickup:n}){return t===null||!n.commitment?n.demanded?"missing":"none":Rl("pickup",e,rt(t)??[])===n.commitment?"right":"wrong"}b();b();b();var eu=12e4,ga="tanji.trusted ",$a=({shop:e},{redemption:t,secret:n})=>`${ga}${e} ${t} ${n}`,ou=({key:e})=>`trust ${e}`,mn=e=>Number(dr(ou(e))??0),ru=(e,t)=>je(ou(e),t?`${t}`:null);function xo(e){try{return Object.keys(localStorage).filter(r=>r.startsWith(e?`${ga}${e.shop} `:ga)).map(r=>JSON.parse(localStorage.getItem(r)??"null")).filter(r=>r!==null).sort((r,s)=>r.at-s.at)}catch{return[]}}var su=(e,t)=>localStorage.setItem($a(e,t),JSON.stringify(t)),ya=(e,t)=>localStorage.removeItem($a(e,t)),ba=(e,{redemption:t,secret:n})=>xo(e).some(r=>r.redemption===t&&(r.secret===n||r.fate!=="wrong"));function iu(e,t,n){if(ba(e,t)||Hm(t.redemption))return o("该取货码已核销","This code was already used");let r=q(xo(e).filter(({fate:s})=>s==="waits").map(s=>s.points));if(r+BigInt(n)>mn(e))return o(`离线额度不足：已用 ${r} 积分，最多 ${mn(e)}`,`Over the offline limit: ${r} of ${mn(e)} points are used`);try{return su(e,{...t,points:n,at:W.now(),command:Qr(),fate:"waits"}),""}catch{return o("此浏览器不允许保存数据","This browser blocks storage")}}function ha(e,t,n,r=t.points){return t.fate===n||localStorage.getItem($a(e,t))===null?!1:(su(e,{...t,fate:n,points:r}),!0)}function tu(e,t,n){let r=BigInt(t.points)-BigInt(n);return r>0n?ha(e,t,"short",`${r}`):(ya(e,t),!0)}async function nu({signer:e},t){try{return await tt(Le(t,e)),""}catch(n){let{problem:r}=n;if(!r||r.retryable)throw n;return r.code??""}}var Oy=["reservation_expired","pickup_missing","pickup_wrong","account_closed","account_frozen","exceeds_reserved"];async function Ry(e,t){let{redemption:n,secret:r,points:s,at:i,command:a}=t,l=await e.read(`/v1/redemptions/${n}`).catch(p=>{if(![403,404].includes(p.problem.status))throw p;return null});if(!l)return ha(e,t,"other");if(l.steps.some(p=>p.command===a))return tu(e,t,l.confirmed);let d=Ps(t,l)==="wrong";if(l.state==="reserved"&&!d){let p=BigInt(s)<BigInt(l.points)?s:l.points,f=l.pickup.commitment?r:null,h={redemption:n,points:p,pickup:f,voucher:null,sealed:null,invoice:null},g=await nu(e,Ee(e.ledger,"redemption.confirm",h,eu,a));if(!g)return tu(e,t,p);if(!Oy.includes(g))return!1}let m={redemption:n,points:s,at:Math.min(i,W.now())},u=await nu(e,Ee(e.ledger,"redemption.unpaid",m,eu));return(!u||u==="already_reported")&&ha(e,t,d?"wrong":"spent")}var fa=!1;async function au(e){if(fa||!e.maySell)return!1;fa=!0;let t=!1;for(let n of xo(e).filter(({fate:r})=>r==="waits"||r==="other"))t=await Ry(e,n).catch(()=>!1)||t;return fa=!1,t}function lu({take:e}){return c`<form data-trust onSubmit=${n=>{n.preventDefault(),e(String(new FormData(n.currentTarget).get("points")))}}>
    <label>
      ${o("如需离线核销，请输入所需积分","To sell offline, enter the price in points")}
      <input name="points" required inputmode="numeric" pattern="[1-9][0-9]{0,8}" autocomplete="off" />
    </label>
    <button class="key">${o("离线核销","Sell offline")}</button>
  </form>`}var cu=({points:e,why:t,next:n})=>c`<${Be} look=${t?"bad":"good"} word=${t?Ut():o("离线交付","GIVE")}>
    <p>
      ${t||o(`${me(e)}，联网后自动补传。请勿关闭本页。`,`Offline sale of ${me(e)}. Keep this page open until it reconnects.`)}
    </p>
    <button class="key" data-next onClick=${n}>${o("下一位","Next customer")}</button>
  <//>`;function Py({till:e}){let[t,n]=S(mn(e)),r=s=>{let i=Number(s.currentTarget.value);!Number.isSafeInteger(i)||i<0||(ru(e,i),n(mn(e)))};return c`<details class="opens">
    <summary>${o("离线模式","Offline mode")}${t>0&&o(`：额度 ${me(t)}`,`: up to ${me(t)}`)}</summary>
    <label>
      ${o("离线额度（积分），由店主决定，0 表示关闭","Offline limit in points, set by the owner (0 turns it off)")}
      <input name="trust" type="number" inputmode="numeric" min="0" max="999999999" value=${t} onChange=${r} />
    </label>
    <p class="soft">
      ${o("离线时无法验证取货码，订单将在联网后自动补传。取货码系伪造、已核销或补传时已过期的，损失由本店承担。取货时限默认为 15 分钟。","The till cannot verify codes offline, and uploads the sales when it reconnects. The shop is not paid for codes that are forged, used or expired by then. The default pickup window is 15 minutes.")}
    </p>
  </details>`}var jy=5e3;function du(e,t){z(()=>{let n=async()=>{await au(e)&&t()};n();let r=setInterval(()=>{n()},jy);return()=>clearInterval(r)},[e])}function wa(){let e=xo(null).filter(({fate:t})=>t==="waits").length;return e?c`<p data-unsold>
    ${o(`还有 ${e} 笔离线订单未补传，请尽快在本机用本店的密钥登录。`,`Offline sales awaiting upload: ${e}. Sign in on this device soon, with an owner or till key.`)}
  </p>`:null}var Ay=e=>({waits:o("待补传","awaiting upload"),other:o("本店查无此订单","Order not found at this shop"),wrong:o("取货码与订单不符","The pickup code does not match the order"),spent:o("取货码已核销或已过期","The code was used or had expired"),short:o("订单积分少于输入的积分","The order is for fewer points")})[e];function mu({till:e}){let[,t]=S(0);if(!e.maySell)return null;let n=xo(e);return c`<section>
    ${n.length>0&&c`<h2>${o("离线订单","Offline sales")}</h2>
      <ul class="rows">
        ${n.map(r=>{let s=r.fate!=="waits",i=()=>{ya(e,r),t(a=>a+1)};return c`<li key=${r.command} data-trusted=${s?"lost":"waits"}>
            <time>${Ie(r.at)}</time>
            <span><b>${me(r.points)}</b><small>${Ay(r.fate)}</small></span>
            ${s&&c`<b class="no">${o("未付款","NOT PAID")}</b><button class="quiet" onClick=${i}>${o("知道了","Dismiss")}</button>`}
          </li>`})}
      </ul>`}
    <${Py} till=${e} />
  </section>`}b();var js=({refundLimit:e},t)=>e!=="0"&&(t==="confirmed"||t==="partly_refunded");function uu({quantity:e,confirmed:t,refunded:n},r){let s=i=>Number(i*BigInt(e)/BigInt(t));return/^\d+$/.test(r)?s(BigInt(n)+BigInt(r))-s(BigInt(n)):0}function My({till:e,redemption:t,sent:n},r,s){let i=Ts(t)??Wm(t);if(i){n(i.id);return}let a=String(s.get("points")),l=s.get("stock")?"return":"write_off",{title:d}=r,m=Math.max(1,uu(r,a)),u={act:"refund",title:d,quantity:m,points:a,redemption:t},p=e.refundsUnits?{units:Number(s.get("units"))}:{stock:l},f={redemption:t,points:a,...p,reason:""};n(e.send(`/v1/redemptions/${t}/refund`,"redemption.refund",f,u))}function Iy({voucher:e,refunded:t,confirmed:n,steps:r}){let s=e?.used_at?Ie(e.used_at):"",i=Ie(r.filter(({type:a})=>a==="redemption.refund").at(-1)?.time??0);return c`${s&&c`<p class="fault" role="alert" data-warning="used">
        ${o(`这张兑换券已于 ${s} 核销。`,`This voucher was used at ${s}.`)}
      </p>
      <label class="check"><input name="anyway" type="checkbox" required /> ${o("仍要退款","Refund it anyway")}</label>`}
    ${t!=="0"&&c`<p class="fault" data-warning="earlier">
      ${o(`这笔订单共 ${k(n)} 积分，已退 ${k(t)}，最近一次在 ${i}。`,`${k(t)} of ${k(n)} points were already refunded, last at ${i}.`)}
    </p>`}`}function _y({bought:e,points:t,hasStock:n}){let[r,s]=S(null),i=e.quantity-e.returned,a=Math.min(i,uu(e,t));return n?c`<label>
    ${o("退回库存的份数","Units to return to stock")}
    <input name="units" type="number" required min="0" max=${i} value=${r??(e.voucher?.used_at?0:a)}
      onInput=${l=>s(l.currentTarget.value)} />
  </label>`:c`<input name="units" type="hidden" value=${a} />`}function Vy({bought:e,isPartial:t}){let{quantity:n,refunded:r,voucher:s}=e;if(t)return c`<p data-warning="stock">
      ${o(`部分退款不改变库存。退完全部积分时，才决定这笔订单的 ${n} 份是否全部退回库存。`,`A partial refund does not change the stock. The last refund decides for the whole purchase, with its quantity of ${n}.`)}
    </p>`;let i=r!=="0"&&n>1;return c`<label class="check">
      <input name="stock" type="checkbox" defaultChecked=${!i&&!s?.used_at} />
      ${n>1?o(`${n} 份商品都已收回，可以再次售出`,`All ${n} units are back and can be sold again`):o("商品已收回，可以再次售出","The goods are back and can be sold again")}
    </label>
    ${i&&c`<p data-warning="stock">
      ${o("这是最后一次退款，此选项也包括之前退过款的商品。只收回一部分时请不要勾选，由店主另行补充库存。","This is the last refund, so the box also covers the units of earlier refunds. If only some are back, leave it empty and let the owner add them to the stock.")}
    </p>`}`}function Dy({bought:e,hasStock:t,...n}){let{till:r,close:s}=n,i=BigInt(e.confirmed)-BigInt(e.refunded),[a,l]=S(`${i}`),d=/^\d+$/.test(a)&&BigInt(a)<i;return c`<form class="refund" onSubmit=${u=>{u.preventDefault(),My(n,e,new FormData(u.currentTarget))}}>
    <h2>${o("退款：","Refund: ")}${Pt(e.title,e.remaining)}</h2>
    <p class="soft">
      ${o("退款截止 ","Refundable until ")}${ne(e.refund_until)}
      ${r.refundLimit&&c` · ${o("本机每日限额","daily limit of this till:")} ${me(r.refundLimit)}`}
    </p>
    <${Iy} ...${e} />
    <label>
      ${o("退还积分","Points to refund")}
      <input name="points" required inputmode="numeric" pattern="[1-9][0-9]*" value=${a}
        onInput=${u=>l(u.currentTarget.value)} />
    </label>
    ${r.refundsUnits?c`<${_y} bought=${e} points=${a} hasStock=${t} />`:t?c`<${Vy} bought=${e} isPartial=${d} />`:c`<input name="stock" type="hidden" value="on" />`}
    <button class="key">${o("退款","Refund")}</button>
    <button type="button" class="key quiet" onClick=${s}>${o("取消","Cancel")}</button>
  </form>`}function As(e){let{till:t,redemption:n}=e,{value:r,problem:s}=F(`refund ${n}`,async()=>{let i=await t.read(`/v1/redemptions/${n}`),{stock:a}=await re(`/v1/offers/${i.offer}`);return{bought:i,hasStock:a!==null}});return s?c`<${Z} problem=${s} />`:r?c`<${Dy} ...${e} ...${r} />`:X()}var Ny=1500;function pu(e){return e==="right"?"":e==="wrong"?o("取货码与订单不符","The pickup code does not match the order"):e==="missing"?o("不能仅凭兑换编号核销，请扫描取货码","The order ID is not enough. Scan the pickup code"):o("此权益未启用取货码，无法核验顾客身份","Customer not verified: this offer requires no pickup code")}function Ey({till:e,shown:{redemption:t,secret:n},sold:r},s){let{title:i,quantity:a,points:l,pickup:d}=s,m=d.commitment?n:null,u={redemption:t,points:l,pickup:m,voucher:null,sealed:null,invoice:null},p={act:"sale",title:i,quantity:a,points:l,redemption:t};r(e.send(`/v1/redemptions/${t}/confirm`,"redemption.confirm",u,p))}var fu=({next:e})=>c`<button class="key quiet" data-next onClick=${e}>${o("返回","Back")}</button>`;function Ly({bought:e,...t}){let{till:n,shown:r,sold:s,next:i}=t,[a,l]=S(!1),d=Pt(e.title,e.quantity);if(a)return c`<${Be} look="ask"><${As} till=${n} redemption=${e.id} sent=${s} close=${i} /><//>`;let m=Ps(r,e),u=xm(e,n,W.now())||(m==="none"?"":pu(m));return u?c`<${Be} look="bad" word=${Ut()} title=${d}>
      <p>${u}</p>
      ${js(n,e.state)&&c`<button class="key quiet" data-refund onClick=${()=>l(!0)}>${o("退款","Refund")}</button>`}
      <button class="key" data-next onClick=${i}>${o("下一位","Next customer")}</button>
    <//>`:c`<${Be} look="ask" title=${d}>
    <p class="price">${me(e.points)}</p>
    <p>${pu(m)}</p>
    ${n.maySell&&c`<button class="key" data-sell onClick=${()=>Ey(t,e)}>${o("确认核销","Confirm sale")}</button>`}
    <${fu} next=${i} />
  <//>`}function Fy({trust:e,next:t}){let n=Qo("asking");return c`<${Be} look="wait" word=${o("请稍候","WAIT")}>
    <p>
      ${n?o("网络异常，请暂勿交付，恢复后将自动重试。请检查网络或改用手机热点。","No connection. Keep the goods while the till retries. Check the network, or use a phone’s hotspot."):o("正在查询","Looking up the order")}
    </p>
    ${n&&e&&c`<${lu} take=${e} />`}
    <${fu} next=${t} />
  <//>`}function gu(e){let{till:t,shown:n,next:r}=e,[s,i]=S(0),[a,l]=S(()=>ba(t,n)?{points:"",why:o("该取货码已离线核销","This code was already used in an offline sale")}:null),d=g=>l({points:g,why:iu(t,n,g)}),m=t.maySell&&n.secret!==null&&mn(t)>0,{value:u,problem:p}=F(`bought ${n.redemption}`,()=>t.read(`/v1/redemptions/${n.redemption}`),s),f=p?.status===0;if(z(()=>{if(!f||a)return;let g=setTimeout(()=>i(s+1),Ny);return()=>clearTimeout(g)},[f,s,a]),a)return c`<${cu} ...${a} next=${r} />`;if(u)return c`<${Ly} ...${e} bought=${u} />`;if(!p||f)return c`<${Fy} trust=${m?d:null} next=${r} />`;let h=p.status===404||p.status===403;return c`<${Be} look="bad" word=${Ut()}>
    <p>${h?o("本店查无此订单","Order not found at this shop"):p.detail}</p>
    <button class="key" data-next onClick=${r}>${o("下一位","Next customer")}</button>
  <//>`}var hu=({next:e})=>c`<${Be} look="bad" word=${Ut()}>
    <p>${o("这不是取货码。取货码以 TJ 开头，共 44 位。","This is not a pickup code, which begins with TJ and has 44 letters and digits.")}</p>
    <button class="key" data-next onClick=${e}>${o("下一位","Next customer")}</button>
  <//>`;b();var By=6,Wy=2e3,qy=e=>e instanceof HTMLInputElement||e instanceof HTMLTextAreaElement||e instanceof HTMLSelectElement;function $u(e){let t=gn(e);t.current=e,z(()=>{let n="",r=s=>{if(qy(s.target)||s.ctrlKey||s.altKey||s.metaKey||(s.key.length===1&&(n=(n+s.key).slice(-Wy)),s.key!=="Enter"))return;let i=n;n="",!(i.length<By)&&(s.preventDefault(),s.stopPropagation(),t.current(i))};return addEventListener("keydown",r,!0),()=>removeEventListener("keydown",r,!0)},[])}b();function yu({take:e,isCamera:t}){let[n,r]=S(t),[s,i]=S(""),a=u=>{u!==null?e(u):i(o("未识别到二维码，请靠近后重拍。","No QR code found. Move closer and try again."))},l=()=>{r(!1),i(o("无法打开相机，请拍照识别。","The camera is unavailable. Take a photo instead."))},d=async u=>{let p=u.currentTarget,f=p.files?.[0];f&&a(await Zn(f)),p.value=""},m=u=>{u.preventDefault();let p=u.currentTarget;a(String(new FormData(p).get("code"))),p.reset()};return c`<section class="scan">
    <h2 class="unseen">${o("扫描顾客的取货码","Scan the customer's code")}</h2>
    <button id="scan" class="key" onClick=${()=>r(!n)}>
      ${n?o("关闭相机","Close the camera"):o("扫码核销","Scan a code")}
    </button>
    ${n&&c`<${eo} take=${u=>e(u,!0)} fail=${l} accepts=${u=>Rs(u)!==null} />`}
    <div class="other">
      <label class="button quiet">
        ${o("拍照","Photo")}
        <input class="unseen" type="file" accept="image/*" capture="environment" onChange=${d} />
      </label>
      <form onSubmit=${m}>
        <input name="code" required autocomplete="off" autocapitalize="characters" spellcheck=${!1}
          aria-label=${o("取货码","Pickup code")} placeholder=${o("或输入 TJ…","or type TJ…")} />
        <button class="quiet">${o("查询","Look up")}</button>
      </form>
    </div>
    <p role="alert">${s}</p>
  </section>`}var Uy=10*6e4,Hy=({signed:e})=>W.now()-e<Uy;function va({till:e,kept:t,children:n}){let[r,s]=S(null),[i,a]=S(()=>t.find(Hy)?.id??""),[l,d]=S(!1),m=t.find(({id:y})=>y===i),u=()=>{m?.answer&&Cs(m),a("")},p=()=>{u(),s(null)},f=(y,C=!1)=>{if(!e)return;let T=Rs(y),R=T&&Ts(T.redemption);d(C),u(),R&&a(R.id),s(R?null:{n:(r?.n??0)+1,shown:T})},h=y=>{s(null),a(y)};$u(f);let g=e&&pl(location.hash).query.get("code");return z(()=>{g&&(history.replaceState(history.state,"",It("code","")),f(g))},[g]),e&&r?r.shown?c`<${gu} key=${r.n} till=${e} shown=${r.shown} sold=${h} next=${p} />`:c`<${hu} next=${p} />`:m?c`<${Qm} key=${m.id} sent=${m} till=${e} next=${p} />`:c`<div>
    ${e&&c`<${yu} take=${f} isCamera=${l} />`}
    <${Zm} kept=${t} show=${y=>a(y.id)} />
    ${typeof n=="function"?n(h):n}
  </div>`}b();b();var zy=12e4,bu=6e5,Zo=(e,t="key")=>{throw new He({status:400,code:t,detail:e})};async function Ms(e){let t=await re(`/v1/keys/${e}`),{until:n,purposes:r}=t;if(n&&n<=W.now()){let s=Ie(n);Zo(r.includes("till")?o(`本收银台自 ${s} 起停用，请联系店主。`,`This till was deactivated at ${s}. Contact the owner.`):o(`这个密钥自 ${s} 起失效，请联系店主。`,`This key expired or was revoked at ${s}. Contact the owner.`),"closed")}return t}function Ky(e,t,n){let r="",s=0;return i=>{if(W.now()>s-bu/2){s=W.now()+bu;let a=JSON.stringify({ledger:t,account:n,scope:["account"],not_after:s}),l=e.sign("application/vnd.tanji.read-grant+json",a);r=`tg1.${oi(ct(a))}.${e.id}.${oi(l)}`}return re(i,{Authorization:`Bearer ${r}`}).catch(async a=>{throw a.problem.code==="grant_invalid"&&await Ms(e.id),a})}}var Jy=(e,t)=>(n,r,s,i)=>{let a=Ee(t,r,s,zy),{id:l,signed:d,not_after:m}=a;return Jm({id:l,path:n,body:Le(a,e),signed:d,not_after:m,about:i,answer:null}),l},Gy=e=>Ms(e.id).catch(t=>{if(t.problem.status!==404)throw t;return Zo(o("该密钥尚未登记，请店主在“设备管理”中添加。","This key is not registered. The owner can add it under “Devices”."))});function er(e,{keys:t}){return t.filter(({purposes:s})=>s.includes("till")).sort((s,i)=>(s.from??0)-(i.from??0)||(s.keyid<i.keyid?-1:1)).findIndex(({keyid:s})=>s===e)+1||null}async function wu(e){let t=Vt(e),{ledger:n,rules:r}=await re("/v1/ledger");r<2&&Zo(o("此账本还不支持取货码。","This ledger does not support pickup codes yet."));let{owner:s,purposes:i,refund_limit:a}=await Gy(t),l=i.includes("command"),d=l||i.includes("till"),m=l||i.includes("reader");i.includes("service")&&Zo(o("这是服务密钥，请使用收银台的密钥。","This is a service key. Use a till key.")),!d&&!m&&Zo(o("该密钥仅用于投票，请使用收银台的密钥。","This is a voting key. Use a till key."));let u=await re(`/v1/members/${s}`);return{key:t.id,shop:s,name:u.name,number:er(t.id,u),maySell:d,mayManage:l,seesAll:m,ledger:n,signer:t,managesTills:l&&(r>2||u.acquirer!==null||i.includes("governor")),refundsUnits:r>=4,refundLimit:l?null:a??"0",read:Ky(t,n,s),send:Jy(t,n)}}var _n=null;async function vu(){let e=Dr();return!_n&&e&&(_n=wu(e)),_n?.catch(()=>_n=null),{till:await _n}}async function So(e,t){let n=wu(e);await n,t&&Nr(e),_n=n}function ku(){_n=null,Er()}async function*ka(e,t,n=1/0){for(let r="",s=n;r!==null&&s>0;){let i=await e.read(`${t}&limit=${Math.min(s,500)}${r&&`&cursor=${r}`}`);yield i.data,s-=i.data.length,r=i.next}}async function Ye(e,t,n=1/0){let r=[];for await(let s of ka(e,t,n))r.push(...s);return r}var Yy="application/vnd.tanji.key-proof+json",Xy=2e3,xa=e=>`${de()}${E("shop","join",e)}`;function Qy(e,t,n){let r=Vt(e),s=Qe(r.publicKey),i=JSON.stringify({ledger:t,member:n,purpose:"member",public:s}),a=Qe(r.sign(Yy,i));return JSON.stringify({member:n,key:{public:s,purposes:["till"],until:null,refund_limit:null,proof:a}})}function Sa(e){try{let{member:t,key:n}=JSON.parse(e);return typeof t=="string"&&typeof n.public=="string"&&typeof n.proof=="string"&&Array.isArray(n.purposes)?{member:t,key:n}:null}catch{return null}}function Zy(){let e=Dr("new till key")??crypto.getRandomValues(new Uint8Array(32));return Nr(e,"new till key"),e}function xu({shop:e,opened:t}){let[{secret:n}]=S(()=>({secret:Zy()})),[r,s]=S(0),{value:i,problem:a}=F(`join ${e}`,async()=>{let{ledger:d}=await re("/v1/ledger");return Qy(n,d,e)}),{value:l}=F("accepted",()=>re(`/v1/keys/${Vt(n).id}`).catch(d=>{if(d.problem.status===404)return null;throw d}),r);return z(()=>{let d=setInterval(()=>s(m=>m+1),Xy);return()=>clearInterval(d)},[]),z(()=>{if(!l)return;let d=()=>{Er("new till key"),t()},m=({problem:{code:u}})=>u==="key"||u==="closed";So(n,!0).then(d,u=>m(u)&&d())},[l]),c`<section>
    <h1>${o("绑定收银台","Set up this till")}</h1>
    <p>
      ${o("请店主在“设备管理”中点击“添加收银台”并扫描此码，绑定后将自动进入收银台。","Ask the owner to choose “Add a till” under “Devices” and scan this code. The till then opens automatically.")}
    </p>
    ${a&&c`<${Z} problem=${a} />`}
    ${!i&&!a&&X()}
    ${i&&c`<div>
      <${ut} text=${i} title=${o("本机绑定码","Pairing code")} />
      <details><summary>${o("无法扫码？","No camera?")}</summary><p><code data-request>${i}</code></p></details>
    </div>`}
    <p class="soft">${o("密钥保存在此浏览器中，使用本机的人均可核销。","The key stays in this browser. Anyone who can open it can use the till.")}</p>
  </section>`}b();b();b();function eb({row:e,payer:t,title:n,invoice:r,till:s,sale:i}){let{time:a,leaf:l,redemption:d,kind:m,offer:u,quantity:p,debtor:f,creditor:h,points:g,value:y}=JSON.parse(e),C=m==="refund";return{time:a,leaf:l,redemption:d,isRefund:C,title:n,offer:u,quantity:p,debtor:f,creditor:h,payer:t,points:C?-BigInt(g):BigInt(g),value:BigInt(y),otherPoints:BigInt(i?.points??g)-BigInt(g),invoice:r??"",shop:C?f:h,key:s??""}}async function Ta(e,t){let{programme:n,month:r,members:s,owes:i,rows:a,digest:l}=t,d=`/v1/clearing/rows?programme=${n}&month=${r}&first=${s[0]}&second=${s[1]}`,m=(await Ye(e,d,a||1)).slice(0,a),u=m.reduce((g,{row:y})=>Yt(rt(g)??[],y),"0".repeat(64)),p=m.map(eb),f=g=>{let y=p.filter(T=>T.payer===g),C=T=>T<0n?-T:T;return`${y.reduce((T,{points:R})=>T+C(R),0n)} ${y.reduce((T,{value:R})=>T+R,0n)}`},h=s.every((g,y)=>f(g)===`${i[y]?.points} ${i[y]?.value}`);if(p.length===a&&u===l&&h)return p;throw new He({status:400,code:"rows",detail:o("节点给出的明细与合计不符。请不要签署，改用另一家单位的节点。","The transactions on this node do not match its totals. Do not sign; use another member’s node.")})}async function Is(e,t){let n=await Ta(e,t),r=[...new Set(n.filter(({key:a})=>a).map(({shop:a})=>a))],s=await Promise.all(r.map(a=>re(`/v1/members/${a}`))),i=new Map(s.flatMap(a=>a.keys.map(({keyid:l})=>[l,er(l,a)])));return{rows:n,tillOf:({key:a})=>i.get(a)??null}}b();var Oe=(e,t)=>_(e.get(t),t);function tb({members:e,owes:t}){let n=BigInt(t[0].value)-BigInt(t[1].value),[r,s]=n<0n?[e[1],e[0]]:e;return{payer:r,payee:s,value:n<0n?-n:n}}function Ca(e,t,n){let{payer:r,payee:s,value:i}=tb(e),[a,l]=[Oe(n,r),Oe(n,s)];return i?o(`${a}应付${l} ${ce(i,t)}。`,`${a} pays ${l} ${ce(i,t)}.`):o(`${a}与${l}收支相抵，无需付款。`,`${a} and ${l} are even.`)}function Oa(e,t,n){let{members:r,owes:s,rows:i,month:a}=e,l=r.map((d,m)=>{let[u,p]=[Oe(n,d),Oe(n,r[1-m]??"")],{points:f,value:h}=s[m]??{points:"0",value:"0"};return o(`${u}欠${p} ${ce(h,t)}（${k(f)} 积分）`,`${u} owes ${p} ${ce(h,t)} (${k(f)} points)`)});return[Ca(e,t,n),`${l.join(o("，",". "))}${o("。",".")}`,o(`${De(a)}，共 ${k(i)} 笔销售和退款。`,`${De(a)}, ${k(i)} sales and refunds.`),o("关账后，该月账目不可更改。","Once both have signed, this month never changes.")]}var tr=({programme:e,month:t,members:n,owes:r,rows:s,digest:i})=>({programme:e,month:t,members:n,rows:s,digest:i,owes:[{points:r[0].points,value:r[0].value},{points:r[1].points,value:r[1].value}]});function Su({state:e,signatures_needed:t,value:n,paid:r}){return e==="open"?o("未出账","month in progress"):e==="over"?t===1?o("待关账，单方签署即可","ready to close with one signature"):o("待双方签署关账","awaiting both signatures"):e==="paid"?o("已结清","paid"):r==="0"||r===n?o("已关账，待付款","closed, awaiting payment"):o("部分付款","partly paid")}var nb=7*864e5-6e4;function Tu({till:e,month:t,names:n,done:r}){let[s,i]=S(""),[a]=S(()=>Ee(e.ledger,"clearing.close",tr(t),nb)),l=t.signatures_needed===1,d=Oe(n,t.members.find(f=>f!==e.shop)??""),m=async()=>{let f=Le(a,e.signer);l?await tt(f):i(f)},u=[...Oa(tr(t),t.currency,n),l?o("该月已结束 30 天以上，您一方签署即可。","The month ended more than 30 days ago, so your signature is enough."):o(`签署后将生成关账文件，请发给${d}会签。`,`Signing creates a file for ${d} to countersign.`)];if(!s)return c`<${yt} says=${u} text=${a.text} sign=${m} done=${()=>l&&r()} back=${r} />`;let p=`clearing-${t.month}-${t.programme}-${e.shop}.json`;return c`<div class="note" role="status">
    <p>
      <b>${o(`您已签署。请把文件发给${d}。`,`You have signed. Send the file to ${d}.`)}</b>
      ${" "}${o(`对方须在 ${ne(a.not_after)} 前，于“对账结算”页导入并签署。`,`They must countersign it under “Payouts” by ${ne(a.not_after)}.`)}
    </p>
    <p class="buttons">
      <button data-file onClick=${()=>et(p,"application/json",s)}>${o("保存文件","Save the file")}</button>
      <button class="quiet" onClick=${r}>${o("完成","Done")}</button>
    </p>
  </div>`}async function ob(e,t,n){let r=Ft(e),{type:s,not_after:i,body:a}=JSON.parse(r??"{}");if(!r||s!=="clearing.close")throw new Error(o("这不是关账文件。","This is not a closing file."));if(i<=W.now())throw new Error(o("文件已过期，请对方重新签署。","The file has expired. Ask for a new one."));let l=`/v1/clearing/months?member=${t.shop}&month=${a.month}&programme=${a.programme}`,m=(await Ye(t,l)).find(({members:p})=>p.join()===a.members.join());if(!m||JSON.stringify(tr(m))!==JSON.stringify(tr({...m,...a})))throw new Error(o("文件中的金额与账本不一致，请不要签署。","The totals in the file differ from the ledger. Do not sign it."));await Ta(t,m);let u=o("金额与账本一致。","The totals match the ledger.");return{envelope:e,text:r,says:[...Oa(a,m.currency,n),u]}}function Cu({till:e,names:t,done:n}){let[r,s]=S(null),{run:i,fault:a}=H(),l=d=>{let m=d.currentTarget,[u]=m.files??[];u&&i(async()=>s(await ob(await u.text(),e,t))),m.value=""};if(r){let d=()=>tt(co(r.envelope,e.signer)),m=()=>{s(null),n()};return c`<${yt} says=${r.says} text=${r.text} sign=${d} done=${m} back=${()=>s(null)} />`}return c`<div>
    <label class="button quiet">
      ${o("会签对方的关账文件","Countersign a closing file")}
      <input class="unseen" name="proposal" type="file" accept=".json,application/json" onChange=${l} />
    </label>
    ${a}
  </div>`}function rb(e){let[,t,n=""]=/^(\d{1,12}|\d{1,3}(?:,\d{3}){1,3})(?:\.(\d{1,6}))?$/.exec(e)??[];return t?`${BigInt(t.replace(/,/g,"")+n.padEnd(6,"0"))}`:null}function Ou({till:e,month:t,names:n,done:r}){let[s,i]=S(null),{run:a,fault:l}=H(),{payer:d,payee:m,value:u,paid:p,currency:f,closing:h}=t,g=BigInt(u)-BigInt(p),[y,C]=[Oe(n,d??""),Oe(n,m??"")];if(m!==e.shop)return c`<p>
      ${o(`请向${C}支付 ${ce(g,f)}，到账后由对方确认。`,`Pay ${C} ${ce(g,f)}. They will confirm receipt.`)}
    </p>`;let T=R=>{let M=Ae(R);a(async()=>{let D=rb(M("value"));if(!D||D==="0")throw new Error(o("请填写金额，例如 14.23。","Enter an amount such as 14.23."));if(BigInt(D)>g)throw new Error(o(`最多 ${ce(g,f)}。`,`${ce(g,f)} at most.`));let I=M("reference"),$=[o(`已收到${y} ${ce(D,f)}。`,`${y} has paid ${ce(D,f)}.`),o(`银行附言：${I}`,`Bank reference: ${I}`),BigInt(D)===g?o("该月款项已结清。","That settles the month."):o(`剩余待收 ${ce(g-BigInt(D),f)}。`,`${ce(g-BigInt(D),f)} remains due.`)];i({type:"clearing.paid",body:{closings:[h??""],value:D,reference:I},says:$})})};return s?c`<${sn} till=${e} act=${s} back=${()=>i(null)} done=${r} />`:c`<form class="fields" data-pay onSubmit=${T}>
    <label>${o(`实收${y}金额（${f}）`,`Received from ${y}, in ${f}`)} <input name="value" required inputmode="decimal" defaultValue=${qt(g)} /></label>
    <label>${o("银行附言","Bank reference")} <input name="reference" required maxlength="20" /></label>
    <button>${o("下一步","Review")}</button>
    ${l}
  </form>`}b();function sb({points:e,otherPoints:t,isRefund:n}){let[r,s]=[k((n?-e:e)+t),k(t)];return o(`本单共 ${r} 积分，其余 ${s} 与其他出资方结算`,`${r} points in total; ${s} are settled with other sponsors`)}var Ra=(e,t)=>e.reduce((n,r)=>n+t(r),0n);function Ru({member:e,month:t,programme:n,rows:r,names:s,tillOf:i}){let{currency:a}=t,l=({payer:p})=>p===e,d=Ra(r,p=>l(p)?0n:p.value),m=Ra(r,p=>l(p)?p.value:0n),u=p=>{let f=i(p);return f?bo(f):""};return c`<article class="statement">
    <table>
      <thead>
        <tr class="heading"><th colspan="7">${Oe(s,e)} · ${De(t.month)} <small>${n}</small></th></tr>
        <tr>
          <th>${o("时间","Time")}</th><th>${o("权益","Offer")}</th>
          <th class="number">${o("积分","Points")}</th>
          <th class="number">${o("应收","Receivable")}</th><th class="number">${o("应付","Payable")}</th>
          <th class="wide">${o("收银台","Till")}</th><th class="wide">${o("发票号码","Invoice")}</th>
        </tr>
      </thead>
      <tbody>
        ${r.map(p=>c`<tr>
          <td>${ue(p.time).slice(5,16).replace("T"," ")}</td>
          <td>${_(p.title,p.offer)}${p.quantity>1?` × ${p.quantity}`:""}${p.isRefund?` · ${o("退款","refund")}`:""}</td>
          <td class="number">${k(p.points).replace("-","−")}</td>
          <td class="number">${l(p)?"":qt(p.value)}</td>
          <td class="number">${l(p)?qt(p.value):""}</td>
          <td class="wide">${u(p)}</td><td class="wide">${p.invoice}</td>
        </tr>
        ${p.otherPoints>0n&&c`<tr class="split"><td></td><td colspan="4"><small>${sb(p)}</small></td></tr>`}`)}
      </tbody>
      <tfoot>
        <tr>
          <th colspan="2">${o(`合计 ${k(r.length)} 笔`,`Total (${k(r.length)})`)}</th>
          <th class="number">${k(Ra(r,({points:p})=>p)).replace("-","−")}</th>
          <th class="number">${ce(d,a)}</th><th class="number">${ce(m,a)}</th>
          <th class="wide" colspan="2"></th>
        </tr>
      </tfoot>
    </table>
    <p class="big">${Ca(t,a,s)}</p>
    <button class="quiet noprint" data-print onClick=${()=>print()}>${o("打印","Print")}</button>
  </article>`}b();var _s=1e5;function ju(e,t){if(!(e<=_s))throw new Error(o(`超过 ${k(_s)} 行，请用 ${t} 导出。`,`There are more than ${k(_s)} rows. Export them with ${t}.`))}var Pa=(e,t,n,r=[])=>({name:e,rows:[t.map(([s,i])=>o(s,i)),...n],totals:r,widths:t.map(([,,s])=>s)}),Au=[["时间","Time",21],["权益","Offer",28],["类型","Type",8],["数量","Quantity",10],["积分","Points",12]],Mu=[["应收","Receivable",14],["应付","Payable",14],["币种","Currency",10]],Iu=[["发票号码","Invoice",22],["收银台","Till name",12],["积分计划","Programme",16],["兑换编号","Redemption",36],["权益编号","Offer ID",24]],ib=[...Au,["金额","Amount",14],["币种","Currency",10],...Iu],ab=[...Au,...Mu,["收款方","Creditor",18],["付款方","Debtor",18],...Iu,["叶","Leaf",12],["收银端","Till",36]],lb=[["积分计划","Programme",16],["对方","With",18],...Mu,["付款方","Pays",18],["金额","Amount",14],["行数","Rows",8],["摘要","Digest",70],["结算命令（回执）","Closed by (receipt)",36]],_u=e=>({sale:o("销售","sale"),refund:o("退款","refund"),unpaid:o("未付款","unpaid")})[e],Vu=e=>e?o(`${e} 号收银台`,`Till ${e}`):o("其他密钥","Other key");async function Du(e,t,n){let r=await Ye(e,t,_s+1);ju(r.length,"tanji sales");let s=r.map(i=>{let a=i.kind==="refund"?-1n:1n;return[{time:ue(i.time)},_(i.title),_u(i.kind),BigInt(i.quantity),a*BigInt(i.points),{micro:a*BigInt(i.value)},i.currency,i.invoice,Vu(i.till),i.programme,i.redemption,i.offer]});return await wn(n,[Pa(o("流水","Sales"),ib,s)]),s.length}async function cb(e){let t=await re(`/v1/programmes/${e}`),n=[t];for(let r=t.version-1;r>0;r-=1)n.push(await re(`/v1/programmes/${e}@${r}`));return({time:r,leaf:s})=>{let{utc_offset_minutes:i}=n.find(({leaf_index:a})=>a<=s)??t;return{time:new Date(r+i*6e4).toISOString().slice(0,19)}}}async function db(e,t,n){let[{rows:r,tillOf:s},i]=await Promise.all([Is(e,t),cb(t.programme)]),a=r.map(m=>[i(m),_(m.title,m.offer),_u(m.isRefund?"refund":"sale"),BigInt(m.quantity),m.points,...m.payer===e.shop?[null,{micro:m.value}]:[{micro:m.value},null],t.currency,Oe(n,m.creditor),Oe(n,m.debtor),m.invoice,m.key&&Vu(s(m)),t.programme,m.redemption,m.offer,BigInt(m.leaf),m.key]),[l,d]=t.members[0]===e.shop?t.owes:[t.owes[1],t.owes[0]];return{month:t,lines:a,points:q(r.map(({points:m})=>m)),receivable:BigInt(d.value),payable:BigInt(l.value)}}function Pu(e,t){let n=new Map;for(let r of e){let s=t(r.month),{points:i=0n,receivable:a=0n,payable:l=0n}=n.get(s)??{};n.set(s,{...r,points:i+r.points,receivable:a+r.receivable,payable:l+r.payable})}return[...n].sort(([r],[s])=>r<s?-1:1).map(([,r])=>r)}async function Nu(e,t,n){let r=await Ye(e,`/v1/clearing/months?member=${e.shop}&month=${t}`);ju(Number(q(r.map(({rows:u})=>u))),"tanji statement");let s=[];for(let u of r)s.push(await db(e,u,n));let i=o("合计","Total"),a=({receivable:u,payable:p,month:f})=>[{micro:u},{micro:p},f.currency],l=Pu(s,({programme:u,currency:p})=>`${u} ${p}`).map(u=>[i,null,null,null,u.points,...a(u),null,null,null,null,u.month.programme]),d=Pu(s,({currency:u})=>u).map(u=>[i,null,...a(u)]),m=s.map(u=>{let{programme:p,members:f,payer:h,value:g,rows:y,digest:C,closing:T}=u.month,R=Oe(n,f[f[0]===e.shop?1:0]);return[p,R,...a(u),h&&Oe(n,h),{micro:BigInt(g)},BigInt(y),C,T]});await wn(`statement-${t}`,[Pa(o("明细","Sales"),ab,s.flatMap(({lines:u})=>u),l),Pa(o("应收应付","Who owes what"),lb,m,d)])}function mb({programme:e,...t}){let{till:n,month:r,names:s,done:i}=t,[a,l]=S(!1),{value:d,problem:m}=F(`rows ${r.digest}`,()=>Is(n,r));if(m)return c`<${Z} problem=${m} />`;if(!d)return X();let u=()=>{l(!1),i()},p=r.state==="over"&&n.mayManage;return c`<div class="change">
    ${p&&!a&&c`<p><button data-close onClick=${()=>l(!0)}>${o("核对并签署","Check and sign")}</button></p>`}
    ${p&&a&&c`<${Tu} ...${t} done=${u} />`}
    ${r.state==="closed"&&n.mayManage&&c`<${Ou} ...${t} />`}
    <${Ru} member=${n.shop} month=${r} programme=${e} names=${s} ...${d} />
  </div>`}function ub({payer:e,value:t,currency:n},{shop:r}){return e?`${e===r?o("应付 ","payable "):o("应收 ","receivable ")}${ce(t,n)}`:o("收支相抵","even")}function pb({shop:e,months:t}){let n=[...new Set(t.map(({currency:m})=>m))],r=(m,u)=>q(m.filter(p=>p.currency===u).map(({value:p,paid:f})=>BigInt(p)-BigInt(f))),s=m=>n.map(u=>ce(r(m,u),u)).join(" + "),i=t.filter(({state:m})=>m!=="paid"),a=i.filter(({payee:m})=>m===e),l=i.filter(({payer:m})=>m===e),d=a.filter(({state:m})=>m==="open");return c`<p class="owed">
    ${o("待收款合计","Total owed to you")}
    <b data-owed>${s(a)}</b>
    ${d.length>0&&c`<small>${o(`其中本月未出账 ${s(d)}`,`Including ${s(d)} for this month so far`)}</small>`}
    ${l.length>0&&c`<span>${o(`待付款合计 ${s(l)}`,`You owe ${s(l)}`)}</span>`}
  </p>`}function fb({till:e,period:t,names:n}){let{isBusy:r,run:s,fault:i}=H();return c`<div class="period">
    <h3>${De(t)}</h3>
    <button class="quiet" data-xlsx=${t} disabled=${r} onClick=${()=>s(()=>Nu(e,t,n))}>
      ${r?o("正在导出…","Exporting…"):o("导出 Excel","Export XLSX")}<span class="unseen"> ${De(t)}</span>
    </button>
    ${i}
  </div>`}function Eu({till:e,version:t,done:n}){let r=be(),{value:s}=oe("v1/programmes?limit=500"),i=new Map(s?.data.map(({slug:y,title:C})=>[y,C])),[a,l]=S(""),{value:d,problem:m}=F("months",async()=>({months:await Ye(e,`/v1/clearing/months?member=${e.shop}`),member:await re(`/v1/members/${e.shop}`)}),t),u=Ot("months",d);if(!u)return m?c`<${Z} problem=${m} />`:X();let{acquirer:p}=u.member,{months:f}=u,h=[...new Set(f.map(({month:y})=>y))].sort().reverse(),g=y=>{let C=`${y.month} ${y.programme} ${y.members.join()}`,T=y.members.find(M=>M!==e.shop)??"",R=_(i.get(y.programme),y.programme);return c`<li key=${C} data-month=${y.month} data-state=${y.state}>
      <span>
        <button class="plain" aria-expanded=${a===C} onClick=${()=>l(a===C?"":C)}>
          <b>${Oe(r,T)}</b><span class="unseen"> ${De(y.month)}</span>
        </button>
        <small>${R}</small>
        <small>${Su(y)}</small>
      </span>
      <span class="amount">${ub(y,e)}</span>
      ${a===C&&c`<${mb} till=${e} month=${y} programme=${R} names=${r} done=${n} />`}
    </li>`};return c`<section>
    <h2 class="unseen">${o("对账结算","Payouts")}</h2>
    ${f.length>0&&c`<${pb} shop=${e.shop} months=${f} />`}
    ${m&&c`<${Z} problem=${m} />`}
    ${p&&c`<p class="note">${o(`本店款项由${Oe(r,p)}代为结算。`,`${Oe(r,p)} settles with other companies for this shop.`)}</p>`}
    ${!f.length&&!p&&c`<p class="empty">${o("暂无账单。","No statements yet.")}</p>`}
    ${h.map(y=>c`<div key=${y}>
      <${fb} till=${e} period=${y} names=${r} />
      <ul class="rows">${f.filter(({month:C})=>C===y).map(g)}</ul>
    </div>`)}
    ${e.mayManage&&c`<${Cu} till=${e} names=${r} done=${n} />`}
  </section>`}b();b();b();var Bu=864e5,gb=128,hb=6e4,Wu=()=>({title:{zh:"",en:""},price:"",limit:null,cooldown_s:0,quantity_max:10,opens_at:W.now()-hb,closes_at:ze(ue(W.now()+366*Bu).slice(0,10)),hold_s_max:900,refund_days:7,terms:Yt(""),pickup:!0}),Vn=({title:e,price:t,opens_at:n,closes_at:r,limit:s,cooldown_s:i,...a})=>{let{quantity_max:l,hold_s_max:d,refund_days:m,terms:u,pickup:p}=a;return{title:e,price:t,opens_at:n,closes_at:r,limit:s,cooldown_s:i,quantity_max:l,hold_s_max:d,refund_days:m,terms:u,pickup:p}};function ja(e,t,n){let r=[...e],s=0,i=r.filter(a=>(s+=new TextEncoder().encode(a).length)<=n).length;if(i===r.length)return e;throw new Error(o(`${t}过长：已输入 ${r.length} 个字，最多 ${i} 个。`,`“${t}” is too long: shorten it from ${r.length} to ${i} characters.`))}var Lu=e=>ja(e,o("名称","Name"),gb),qu=({hold_s_max:e})=>`${Math.round(e/60)}`;function Aa(e,t){let n=Lu(e("title")),r=Lu(e("title_en"))||n,s=Number(e("limit")),i=e("window"),a=e("last"),l=a===Uu(t.closes_at)?t.closes_at:ze(a)+Bu;if(l<=W.now())throw new Error(o("结束日期不能早于今天。","The end date is in the past."));let d=t.opens_at===t.closes_at-1?l-1:t.opens_at,m=e("hold")===qu(t)?t.hold_s_max:Number(e("hold"))*60;return{...t,title:{zh:n,en:r},price:e("price"),limit:s?{units:s,window:i}:null,opens_at:d,closes_at:l,hold_s_max:m,refund_days:Number(e("refund")),pickup:e("pickup")!==""}}var Uu=e=>ue(e-1).slice(0,10);function $b(e,{clearing:t,sponsor:n},r){if(n===r)return o("该积分由本店出资，核销不产生结算收入。","This shop funds these points, so it is not paid for a sale.");let s=a=>ce(BigInt(a)*BigInt(t.micro_per_point),t.currency),i=`${me(100)} = ${s("100")}`;return/^\d{1,10}$/.test(e)?o(`每核销一份，可结算 ${s(e)}（${i}）`,`Each unit sold earns ${s(e)} (${i})`):i}var Fu="[1-9][0-9]{0,9}";function Ma({terms:e,shop:t,programmes:n,isNew:r}){let{title:s,price:i,limit:a,closes_at:l,refund_days:d,pickup:m}=e,[u,p]=S(i),[f,h]=S(""),g=n.find(({slug:T})=>T===f)??n[0],y=T=>T.currentTarget.value,C=[["day",o("每天","a day")],["month",o("每月","a month")],["offer",o("累计","in total")]];return c`<div>
    <label>${o("名称","Name")} <input name="title" required defaultValue=${s.zh} placeholder=${o("拿铁","Latte")} /></label>
    <label>${o("价格（积分）","Price in points")} <input name="price" required inputmode="numeric" pattern=${Fu} defaultValue=${i}
      onInput=${T=>p(y(T))} /></label>
    <p class="soft" role="status" data-proceeds>${g&&$b(u,g,t)}</p>
    ${r&&c`<label>
      ${o("库存（份），不填则不限","Stock (blank for unlimited)")} <input name="stock" inputmode="numeric" pattern=${Fu} />
    </label>`}
    ${n.length>1&&c`<label>
      ${o("积分计划","Points programme")}
      <select name="programme" onChange=${T=>h(y(T))}>${n.map(T=>c`<option value=${T.slug}>${_(T.title,T.slug)}</option>`)}</select>
    </label>`}
    <label>${o("结束日期","End date")} <input name="last" type="date" required defaultValue=${Uu(l)} /></label>
    <details>
      <summary>${o("更多","More")}</summary>
      <label>${o("英文名称","Name in English")} <input name="title_en" defaultValue=${s.en===s.zh?"":s.en} /></label>
      <label class="pair">
        ${o("每人限兑（份），不填则不限","Limit per customer (blank for none)")}
        <span>
          <input name="limit" inputmode="numeric" pattern="[1-9][0-9]{0,6}" defaultValue=${a?.units??""} />
          <select name="window" aria-label=${o("限兑周期","Limit period")}>
            ${C.map(([T,R])=>c`<option value=${T} selected=${T===(a?.window??"day")}>${R}</option>`)}
          </select>
        </span>
      </label>
      <label>${o("取货时限（分钟）","Pickup window in minutes")} <input name="hold" type="number" required min="1" max="1440" defaultValue=${qu(e)} /></label>
      <label>${o("退款期限（天）","Refund period in days")} <input name="refund" type="number" required min="0" max="3650" defaultValue=${d} /></label>
      <label class="check"><input name="pickup" type="checkbox" defaultChecked=${m} /> ${o("顾客必须出示取货码","Require a pickup code")}</label>
    </details>
  </div>`}function Hu(e,{title:t},n){let r=t.en.toLowerCase().replace(/[^a-z0-9]+/g,"-").replace(/^[^a-z]+|-+$/g,"").slice(0,24),s=r.length>1?r:"offer",i=a=>n.some(({offer:l})=>l===a);for(let a=1;;a+=1){let l=`${e}.${s}${a>1?`-${a}`:""}`;if(!i(l))return l}}var zu="application/vnd.tanji.offer-details+json",yb=12e4,Ku=["zh","en"],Ju=()=>[["address",o("门店地址","Address"),256],["hours",o("营业时间","Opening hours"),256],["terms",o("使用须知","Terms"),2e3]],bb=()=>({"":o("默认","Default"),drink:o("饮品","Drink"),food:o("餐食","Food"),bag:o("购物袋","Bag"),ride:o("乘车","Transit"),charge:o("充电","Charging"),card:o("卡片","Card"),bike:o("骑行","Bicycle"),meter:o("电费","Electricity"),voucher:o("优惠券","Voucher"),gift:o("礼品","Gift")});function wb(e){let t={icon:e("icon")||null};for(let[n,r,s]of Ju())for(let i of Ku){let a=ja(e(`${n}_${i}`),r,s);a&&(t[n]={...t[n],[i]:a})}return t}async function vb(e,t,{terms:n}){let r=await re(`/v1/offers/${t}`),s=Yt([n?.zh,n?.en].filter(Boolean).join(`

`));s!==r.terms&&await tt(Le(Ee(e.ledger,"offer.revise",{offer:t,...Vn(r),terms:s},yb),e.signer))}function kb({ledger:e,signer:t},n,r){let s=JSON.stringify({ledger:e,offer:n,time:W.now(),...r}),i=[{keyid:t.id,sig:Qe(t.sign(zu,s))}];return JSON.stringify({envelope:{payloadType:zu,payload:Qe(ct(s)),signatures:i}})}function xb({till:e,offer:t,done:n,address:r}){let[s]=S(()=>yi(new URL(r,de()).href)),{isBusy:i,run:a,fault:l}=H(),{value:d,problem:m}=F(t,()=>Rc(s.call(`/v1/offer-details?offers=${t}`,{})));if(!d)return m?c`<${Z} problem=${m} />`:X();let[u={}]=d.data;return c`<form class="fields" onSubmit=${f=>{let h=Ae(f);a(async()=>{let g=wb(h);(g.terms||u.terms)&&await vb(e,t,g),await s.call("/v1/offer-details",{"Content-Type":"application/json"},kb(e,t,g)),n()})}}>
    <label>
      ${o("图标","Icon")}
      <select name="icon">${Object.entries(bb()).map(([f,h])=>c`<option value=${f} selected=${f===u.icon}>${h}</option>`)}</select>
    </label>
    ${Ku.flatMap(f=>Ju().map(([h,g])=>c`<label>
      ${g}${f==="zh"?o(""," in Chinese"):o("（英文）"," in English")}
      <${h==="terms"?"textarea":"input"} name="${h}_${f}" defaultValue=${u[h]?.[f]??""} />
    </label>`))}
    <p class="soft">${o("均为选填，顾客兑换前可见。","All fields are optional. Customers see them before they redeem.")}</p>
    <button disabled=${i}>${o("签署并提交","Sign and submit")}</button>
    ${l}
  </form>`}function Gu(e){let t=oe("v1/ledger").value?.gateways?.wallet;return t?c`<details data-details>
    <summary>${o("门店信息与使用须知","Address, hours and terms")}</summary>
    <${xb} ...${e} address=${t} />
  </details>`:null}b();var Vs=e=>Se(e-1);function Ia(e){if(!e)return o("每人不限量","no limit per customer");let{units:t,window:n}=e,r={day:o("每天","a day"),month:o("每月","a month"),offer:o("累计","in total")};return o(`每人${r[n]}限兑 ${t} 份`,`${t} per customer ${r[n]}`)}var Ds=e=>o(`${Math.round(e/60)} 分钟`,`${Math.round(e/60)} minutes`),_a=e=>e?o(`${e} 天内可退款`,`refundable within ${e} days`):o("不支持退款","no refunds"),Va=e=>e?o("凭取货码核销","with a pickup code"):o("无需取货码，任何人凭兑换编号即可领取","without a pickup code: anyone with the order ID can collect");function Yu(e,t){return[...t===void 0?[]:[t===null?o("不限库存","unlimited stock"):o(`库存 ${k(t)} 份`,`${k(t)} in stock`)],Ia(e.limit),o(`可兑换至 ${Vs(e.closes_at)}`,`until ${Vs(e.closes_at)}`),o(`兑换后 ${Ds(e.hold_s_max)}内取货`,`pickup within ${Ds(e.hold_s_max)}`),_a(e.refund_days),Va(e.pickup)]}var Ns=({zh:e,en:t})=>e===t?e:`${e} / ${t}`;function Xu(e,t){return[[o("名称","Name"),Ns(e.title),Ns(t.title)],[o("价格","Price"),me(e.price),me(t.price)],[o("限兑","Limit"),Ia(e.limit),Ia(t.limit)],[o("结束日期","End date"),Vs(e.closes_at),Vs(t.closes_at)],[o("取货时限","Pickup window"),Ds(e.hold_s_max),Ds(t.hold_s_max)],[o("退款","Refunds"),_a(e.refund_days),_a(t.refund_days)],[o("取货","Pickup"),Va(e.pickup),Va(t.pickup)]].filter(([,r,s])=>r!==s).map(([r,s,i])=>`${r}${o("：",": ")}${s} → ${i}`)}var ft=e=>_(e.title,e.offer);var Sb=()=>o("已下单的顾客不受影响。","Existing orders keep the old terms.");function Tb(e,t){let n=Xu(Vn(e),t);if(!n.length)throw new Error(o("没有任何改动。","Nothing has changed."));return{type:"offer.revise",body:{offer:e.offer,...t},says:[`${ft(e)}`,...n,Sb()]}}function Cb(e){let t=e.opens_at>W.now(),n=t?W.now()-6e4:e.closes_at-1,r=t?[o(`${ft(e)}恢复兑换。`,`${ft(e)} is available again.`)]:[o(`${ft(e)}暂停兑换。`,`${ft(e)} is paused.`),o("可随时恢复，已下单的顾客仍可领取。","You can resume it at any time. Existing orders can still be collected.")];return{type:"offer.revise",body:{offer:e.offer,...Vn(e),opens_at:n},says:r}}var Ob=e=>({type:"offer.close",body:{offer:e.offer},says:[o(`${ft(e)}永久下架。`,`${ft(e)} will be closed permanently.`),o("下架后不可恢复，已下单的顾客仍可领取。","This cannot be undone. Existing orders can still be collected.")]}),Rb=(e,t)=>({type:"offer.restock",body:{offer:e.offer,units:t},says:[o(`${ft(e)}补货 ${k(t)} 份。`,`${k(t)} more of ${ft(e)}.`),o(`补货后还剩 ${k(BigInt(e.stock?.remaining??0)+BigInt(t))} 份。`,`The stock will be ${k(BigInt(e.stock?.remaining??0)+BigInt(t))}.`)]});function Pb({open:e,stock:t,opens_at:n}){return!e&&n>W.now()?o("已暂停","paused"):e?t?.remaining==="0"?o("已兑完，请补货","sold out"):t?o(`还剩 ${k(t.remaining)} 份`,`${k(t.remaining)} left`):o("不限量","unlimited"):o("暂不可兑换","unavailable")}function jb({till:e,offer:t,done:n}){let{value:r}=oe(`v1/programmes/${t.programme}`),[s,i]=S(null),{run:a,fault:l}=H(),d=t.opens_at>W.now(),m=p=>i(Rb(t,Ae(p)("units"))),u=p=>{let f=Ae(p);a(async()=>i(Tb(t,Aa(f,Vn(t)))))};return s?c`<${sn} till=${e} act=${s} back=${()=>i(null)} done=${()=>{i(null),n()}} />`:c`<div class="change">
    ${t.stock&&c`<form class="line" onSubmit=${m}>
      <label>${o("补货","Add")} <input name="units" required inputmode="numeric" pattern="[1-9][0-9]{0,9}" defaultValue="10" /> ${o("份","units")}</label>
      <button class="quiet">${o("补货","Add")}</button>
    </form>`}
    <form class="fields" onSubmit=${u}>
      <${Ma} terms=${Vn(t)} shop=${e.shop} programmes=${r?[r]:[]} />
      <button>${o("预览修改","Review changes")}</button>
      ${l}
    </form>
    <${Gu} till=${e} offer=${t.offer} done=${n} />
    <p class="buttons">
      <button class="quiet" onClick=${()=>i(Cb(t))}>${d?o("恢复兑换","Resume"):o("暂停","Pause")}</button>
      <button class="quiet" onClick=${()=>i(Ob(t))}>${o("永久下架","Close permanently")}</button>
    </p>
  </div>`}function Ab({till:e,offers:t,done:n}){let{value:r}=oe("v1/programmes?limit=500"),[s,i]=S(null),[{terms:a}]=S(()=>({terms:Wu()})),{run:l,fault:d}=H(),m=r?.data.filter(({merchants:p})=>p==="any"||p.includes(e.shop))??[],u=p=>{let f=Ae(p);l(async()=>{let h=Aa(f,a),g=f("stock")||null,y=f("programme")||(m[0]?.slug??""),C=Hu(e.shop,h,t),T=Ns(h.title),R=_(m.find(({slug:D})=>D===y)?.title,y),M=[o(`${T}：每份 ${me(h.price)}。`,`${T}: ${me(h.price)} each.`),...m.length>1?[o(`使用${R}兑换。`,`Paid with ${R}.`)]:[],`${Yu(h,g).join(o("，",", "))}${o("。",".")}`,o("签署后立即上架，所有用户可见。","It goes on sale to everyone as soon as you sign.")];i({type:"offer.publish",body:{offer:C,programme:y,stock:g,...h},says:M})})};return r&&!m.length?c`<p class="note">${o("本店尚未加入积分计划，请联系积分计划的运营方。","This shop is not in a points programme yet. Contact a programme’s operator.")}</p>`:c`<div>
    ${s&&c`<${sn} till=${e} act=${s} back=${()=>i(null)} done=${n} />`}
    <form class="fields" data-new hidden=${s!==null} onSubmit=${u}>
      <${Ma} terms=${a} shop=${e.shop} programmes=${m} isNew />
      <button disabled=${!r}>${o("预览","Preview")}</button>
      ${d}
    </form>
  </div>`}function Da({till:e,version:t,done:n}){let r=`v1/offers?merchant=${e.shop}&limit=500`,{value:s,problem:i}=oe(r,t),a=Ot(r,s),[l,d]=S(!1),[m,u]=S(""),p=a?.data??[],f=p.filter(({state:g})=>g==="open"),h=()=>{d(!1),u(""),n?.()};return c`<section>
    <h2>${o("权益和库存","Offers and stock")}</h2>
    ${i&&c`<${Z} problem=${i} />`}
    ${a&&!f.length&&c`<p class="empty">${o("暂无权益。","There are no offers yet.")}</p>`}
    <ul class="rows">
      ${f.map(g=>c`<li key=${g.offer} data-offer=${g.offer}>
          <span>
            ${n?c`<button class="plain" aria-expanded=${m===g.offer} onClick=${()=>u(m===g.offer?"":g.offer)}>
                  <b>${ft(g)}</b><span class="unseen"> ${o("编辑","Edit")}</span>
                </button>`:c`<b>${ft(g)}</b>`}
            <small>${Pb(g)}</small>
          </span>
          <span class="amount">${me(g.price)}</span>
          ${n&&m===g.offer&&c`<${jb} till=${e} offer=${g} done=${h} />`}
        </li>`)}
    </ul>
    ${n&&(l?c`<${Ab} till=${e} offers=${p} done=${h} />`:c`<p><button data-add onClick=${()=>d(!0)}>${o("新建权益","New offer")}</button></p>`)}
  </section>`}b();var Mb=1e4;async function Ib(e){let t=e.get("file");return t instanceof File&&t.size>0&&t.size<Mb?t.text():String(e.get("text"))}async function _b(){let{demo:e,gateways:t}=await le("v1/ledger");return e&&t?.wallet?xn((await le("demo/till/shop")).key):null}function Qu({opened:e}){let[t,n]=S(""),{value:r}=F("demo till",_b),s=(a,l)=>(n(o("正在打开…","Opening…")),So(a,l).then(e,d=>n(d.message))),i=async a=>{a.preventDefault();let l=new FormData(a.currentTarget),d=xn(await Ib(l));if(!d){n(o("密钥文件无效，请选择 tanji key new 生成的 .key 文件。","This is not a key file. Choose the .key file from tanji key new."));return}await s(d,l.has("keep"))};return c`<section>
    ${r&&c`<p><button class="key" data-demo-till onClick=${()=>s(r,!1)}>${o("体验演示收银台","Try the demo till")}</button></p>`}
    <p>
      ${o("请使用店主或收银台的密钥登录。密钥仅用于本机签名，不会上传。","Sign in with an owner or till key. The key never leaves this browser.")}
    </p>
    <form class="key-file" onSubmit=${i}>
      <label>${o("密钥文件","Key file")} <input name="file" type="file" accept=".key,.pem" /></label>
      <label>
        ${o("或粘贴密钥","Or paste the key")}
        <textarea name="text" rows="3" autocomplete="off" spellcheck=${!1} placeholder="-----BEGIN PRIVATE KEY-----"></textarea>
      </label>
      <label class="check">
        <input name="keep" type="checkbox" />
        ${o("在此浏览器中记住密钥（使用本机的人均可核销）","Keep the key in this browser. Anyone who can open it can then use the till.")}
      </label>
      <button class="key">${o("打开收银台","Open the till")}</button>
      <p role="alert">${t}</p>
    </form>
  </section>`}b();var Vb=10,Ea=()=>ue(W.now()).slice(0,10),La=(e,t,n,r)=>`/v1/${t}?merchant=${e.shop}&from=${n}&to=${r}${e.seesAll?"":`&key=${e.key}`}`;function Na(e,t,n){let r=e.map(l=>l[t]),s=r.reduce((l,d)=>l+d.count,0);if(!s&&t!=="sold")return"";let a=[...new Set(e.map(({currency:l})=>l))].map(l=>{let d=e.filter(m=>m.currency===l);return` · ${ce(q(d.map(m=>m[t].value)),l)}`});return`${k(s)} ${n} · ${me(q(r.map(({points:l})=>l)))}${a.join("")}`}function ep({till:e,version:t}){let n=Ea(),{value:r}=F(`sums ${e.key} ${n}`,()=>Ye(e,La(e,"sales/days",n,n)),t);return r?c`<p class="sums">
    <b>${o("今日核销 ","Today ")}${Na(r,"sold",o("笔","sold"))}</b>
    <span>${Na(r,"refunded",o("笔退款","refunded"))}</span>
    <span class="no">${Na(r,"unpaid",o("笔未付款","NOT PAID"))}</span>
  </p>`:c`<p class="sums"> </p>`}function Db({kind:e,state:t}){return e==="refund"?o("退款","refund"):e==="unpaid"?o("未付款","NOT PAID"):t==="refunded"?o("已退款","refunded"):t==="partly_refunded"?o("部分退款","partly refunded"):o("已核销","sold")}function Nb({till:e,sale:t,sent:n}){let[r,s]=S(!1),i=t.kind==="refund"?"−":"",a=t.kind==="sale"&&js(e,t.state)&&!r;return c`<li data-sale=${t.kind}>
    <time>${Ie(t.handed_over_at??t.time)}</time>
    <span>
      <b>${Pt(t.title,t.quantity)}</b>
      <small>${Db(t)}${t.till?` · ${o(`${t.till} 号收银台`,`till ${t.till}`)}`:""}</small>
    </span>
    <span class="amount">
      ${i}${me(t.points)}
      ${a&&c`<button class="plain" onClick=${()=>s(!0)}>${o("退款","Refund")}</button>`}
    </span>
    ${r&&c`<${As} till=${e} redemption=${t.redemption} sent=${n} close=${()=>s(!1)} />`}
  </li>`}function tp({till:e,version:t,sent:n}){let[r,s]=S(Vb),i=Ea(),{value:a,problem:l}=F(`sales ${e.key} ${i} ${r}`,()=>Ye(e,La(e,"sales",i,i),r),t);return c`<section>
    <h2>${e.seesAll?o("今日流水","Today's sales"):o("本机今日流水","This till's sales today")}</h2>
    ${l&&c`<${Z} problem=${l} />`}
    ${!a&&!l&&X()}
    ${a?.length===0&&c`<p class="empty">${o("今日暂无流水。","No sales yet today.")}</p>`}
    <ul class="rows">${a?.map(d=>c`<${Nb} key=${d.leaf_index} till=${e} sale=${d} sent=${n} />`)}</ul>
    ${a?.length===r&&c`<button class="quiet" onClick=${()=>s(r*10)}>${o("更多","More")}</button>`}
    <${Bb} till=${e} />
  </section>`}var Zu=({kind:e},t)=>e==="refund"?`-${t}`:`${t}`,Eb=()=>[{name:"day",plain:({day:e})=>e},{name:"time",plain:({time:e})=>ue(e).slice(11,16)},{name:"kind",plain:({kind:e})=>e},{name:"offer",plain:({offer:e})=>e},{name:"title",plain:({title:e})=>_(e)},{name:"quantity",plain:({quantity:e})=>e},{name:"points",plain:e=>Zu(e,e.points)},{name:"money",plain:e=>Zu(e,qt(e.value).replace(/,/g,""))},{name:"currency",plain:({currency:e})=>e},{name:"till",plain:e=>e.till},{name:"invoice",plain:({invoice:e})=>e},{name:"redemption",plain:({redemption:e})=>e}];function Lb(){let[e=0,t=0]=Ea().split("-").map(Number);return Array.from({length:12},(n,r)=>new Date(Date.UTC(e,t-1-r)).toISOString().slice(0,7))}async function Fb(e,t,n){let r=await Ye(e,t);return Cr(n,Eb(),r),r.length}function Bb({till:e}){let[t,n]=S("");return c`<form class="month" onSubmit=${async s=>{s.preventDefault();let i=String(new FormData(s.currentTarget).get("month")),[a=0,l=0]=i.split("-").map(Number),d=new Date(Date.UTC(a,l,0)).toISOString().slice(0,10);n(o("正在读取…","Loading…"));try{let m=s.submitter?.hasAttribute("data-xlsx")?Du:Fb,u=k(await m(e,La(e,"sales",`${i}-01`,d),`${e.shop}-${i}`));n(o(`已导出 ${u} 行`,`Rows exported: ${u}`))}catch(m){n(m.message)}}}>
    <label>
      ${o("月度流水","Month")}
      <select name="month">
        ${Lb().map(s=>c`<option value=${s}>${De(s)}</option>`)}
      </select>
    </label>
    <button class="quiet" data-xlsx>${o("导出 Excel","Export XLSX")}</button>
    <button class="plain" data-csv>${o("CSV（供系统导入）","CSV for other software")}</button>
    <span role="status">${t}</span>
  </form>`}b();function Wb(e,t){let n=er(e.keyid,t);return n?bo(n):e.purposes.includes("command")||e.purposes.includes("governor")?o("店主","owner"):e.types?o("服务密钥","service key"):o("只读密钥","read-only key")}var qb=30*864e5;function Ub({till:e,row:t}){let[n,r]=[W.now()-qb,W.now()].map(a=>ue(a).slice(0,10)),{value:s,problem:i}=F(`sold by ${t.keyid}`,()=>Ye(e,`/v1/sales?merchant=${e.shop}&from=${n}&to=${r}&key=${t.keyid}`,100));return i?c`<${Z} problem=${i} />`:s?s.length?c`<ul class="rows">
    ${s.map(a=>c`<li>
      <time>${Ie(a.time)}</time> <span>${Pt(a.title,a.quantity)}</span>
      <span class="amount">${a.kind==="refund"?"−":""}${me(a.points)}</span>
    </li>`)}
  </ul>`:c`<p class="soft">${o("近 30 天无流水。","No sales in the last 30 days.")}</p>`:X()}function Hb(e,t,n){return{type:"key.revoke",body:{key:e.keyid,reason:n},says:[o(`${t}立即停用。`,`Deactivate ${t} now.`),o("已核销的订单不受影响。停用后不可恢复，需重新添加。","Its past sales remain valid. This cannot be undone.")]}}function zb({till:e,member:t,row:n,done:r}){let[s,i]=S(null),[a,l]=S(!1),{from:d,until:m,refund_limit:u}=n,p=Wb(n,t),f=!n.purposes.includes("command")&&!n.purposes.includes("governor"),h=m!==null&&m<=W.now(),g=y=>i(Hb(n,p,Ae(y)("reason")));return c`<li data-key=${n.keyid} class=${h?"ended":""}>
    <span>
      <b>${p}</b>${n.keyid===e.key?` · ${o("本机","this device")}`:""}
      <small>
        ${h?o(`${ne(m)} 停用`,`deactivated ${ne(m)}`):d&&o(`${Se(d)} 起`,`since ${Se(d)}`)}
        ${u&&o(` · 每日退款限额 ${k(u)} 积分`,` · refunds up to ${k(u)} points a day`)}
        ${" · "}<code>${gt(n.keyid)}</code>
      </small>
    </span>
    ${n.purposes.includes("till")&&c`<button class="quiet" aria-expanded=${a} onClick=${()=>l(!a)}>${o("查看流水","View sales")}</button>`}
    ${a&&c`<div class="change"><${Ub} till=${e} row=${n} /></div>`}
    ${f&&!h&&!s&&e.managesTills&&c`<form class="line" onSubmit=${g}>
      <select name="reason" aria-label=${o("原因","Reason")}>
        <option value="not used any more">${o("不再使用","not used any more")}</option>
        <option value="stolen or lost">${o("丢失或被盗","stolen or lost")}</option>
      </select>
      <button class="quiet" data-end>${o("停用","Deactivate")}</button>
    </form>`}
    ${s&&c`<${sn} till=${e} act=${s} back=${()=>i(null)} done=${()=>{i(null),r()}} />`}
  </li>`}function Kb({till:e,take:t}){let[n,r]=S(!1),[s,i]=S(""),a=d=>{let m=Sa(d??"");r(!1),m?.member===e.shop?t(m):i(m?o(`该绑定码属于其他商户：${m.member}。`,`This pairing code is for another shop: ${m.member}.`):o("绑定码无效。","This is not a pairing code."))},l=async d=>{let m=d.currentTarget,[u]=m.files??[];u&&a(u.type.startsWith("image/")?await Zn(u):await u.text()),m.value=""};return c`<div>
    <p class="buttons">
      <button onClick=${()=>r(!n)}>${n?o("关闭相机","Close the camera"):o("扫描绑定码","Scan the pairing code")}</button>
      <label class="button quiet">${o("照片或文件","Photo or file")} <input class="unseen" type="file" accept="image/*,.json" onChange=${l} /></label>
    </p>
    ${n&&c`<${eo} take=${a} fail=${()=>r(!1)} accepts=${d=>Sa(d)!==null} />`}
    <form class="line" onSubmit=${d=>a(Ae(d)("request"))}>
      <label>${o("或粘贴绑定码","Or paste its text")} <input name="request" required autocomplete="off" spellcheck=${!1} /></label>
      <button class="quiet">${o("继续","Continue")}</button>
    </form>
    <p role="alert">${s}</p>
  </div>`}function Jb({member:e,key:t},n,r){let s=t.purposes.includes("till"),i=s&&r!=="0"?r:null,a=t.purposes.includes("reader")?o("全店","all sales"):o("本机","its own sales"),l=s?[o(`将此设备添加为 ${n} 号收银台。`,`This device becomes till ${n}.`),o(`可核销、查看${a}流水，不可修改价格和权益。`,`It can sell and view ${a}, but not change prices or offers.`),i?o(`每日退款限额 ${k(i)} 积分。`,`It can refund ${k(i)} points a day at most.`):o("无退款权限。","It cannot refund.")]:[o("该密钥可查看全店流水，不可核销。","This key can view all sales, but not sell.")];return{type:"key.add",body:{member:e,key:{...t,refund_limit:i}},says:l}}function Gb({request:e}){let t=`${e.member}-till.request.json`;return c`<div class="note">
    <p>
      ${o("按本账本现行的规则，由联盟的成员单位添加本店的收银台。请把这个文件发给其中一家。通过后，新设备会自动打开。","On this ledger, the consortium must approve new tills. Send this file to one of its members. The till opens automatically once approved.")}
    </p>
    <p><button data-file onClick=${()=>et(t,"application/json",JSON.stringify(e))}>${o("保存文件","Save the file")}</button></p>
  </div>`}function Yb({till:e,member:t,done:n}){let[r,s]=S(null),[i,a]=S(null),{run:l,fault:d}=H(),m=t.keys.filter(({purposes:p})=>p.includes("till")).length+1,u=p=>{let f=Ae(p)("limit");l(async()=>{if(r){if(r.key.purposes.some(h=>h==="command"||h==="governor"))throw new Error(o("该密钥申请了店主权限，不能用于收银台。","This key requests owner permissions, so it cannot be added as a till."));a(Jb(r,m,f))}})};return i?c`<${sn} till=${e} act=${i} back=${()=>a(null)} done=${n} />`:r&&!e.managesTills?c`<${Gb} request=${r} />`:r?c`<form class="fields" onSubmit=${u}>
      <label>
        ${o("每日退款限额（积分），0 表示不可退款","Daily refund limit in points (0 for no refunds)")}
        <input name="limit" required inputmode="numeric" pattern="[0-9]{1,9}" defaultValue="0" />
      </label>
      <button>${o("下一步","Review")}</button>
      ${d}
    </form>`:c`<ol class="join">
    <li>
      ${o("用新设备扫描此码，或在它的浏览器中打开网址：","Scan this with the new device, or open the address there:")}
      <${ut} text=${xa(e.shop)} title=${o("在新收银台上打开的网址","Address for the new till")} />
      <code data-address>${xa(e.shop)}</code>
    </li>
    <li>${o("新设备将显示绑定码。","The new device shows a pairing code.")} <${Kb} till=${e} take=${s} /></li>
  </ol>`}function np({till:e,version:t,done:n}){let[r,s]=S(!1),{value:i,problem:a}=F("tills",()=>re(`/v1/members/${e.shop}`),t),l=Ot("tills",i);if(!l)return a?c`<${Z} problem=${a} />`:X();let d=()=>{s(!1),n()},m=W.now(),u=[...l.keys].sort((p,f)=>+((p.until??1/0)<=m)-+((f.until??1/0)<=m));return c`<section>
    <h2>${o("收银台和密钥","Tills and keys")}</h2>
    ${a&&c`<${Z} problem=${a} />`}
    <ul class="rows">${u.map(p=>c`<${zb} key=${p.keyid} till=${e} member=${l} row=${p} done=${n} />`)}</ul>
    ${r?c`<${Yb} till=${e} member=${l} done=${d} />`:c`<p><button data-add onClick=${()=>s(!0)}>${o("添加收银台","Add a till")}</button></p>`}
  </section>`}b();var Ba=864e5,Wa=7*Ba,op=4,Fa=e=>ue(e).slice(0,10);function Xb(e){let t=Fa(e);return ze(t)-(new Date(t).getUTCDay()+6)%7*Ba}function rp(e,t,n,r){let s=e.get(t)??{title:n,currency:r.currency,units:0,refunded:0n,points:0n,value:0n},i=r.kind==="refund"?-1n:1n;r.kind==="refund"?s.refunded+=BigInt(r.value):s.units+=r.quantity,s.points+=i*BigInt(r.points),s.value+=i*BigInt(r.value),e.set(t,s)}async function Qb(e,t){let[n,r]=[new Map,new Map],s=t+Wa,i=`/v1/sales?merchant=${e.shop}&from=${Fa(t-Ba)}&to=${Fa(s)}`;for await(let a of ka(e,i))for(let l of a.filter(({kind:d,time:m})=>d!=="unpaid"&&m>=t&&m<s))rp(n,`${l.offer} ${l.currency}`,l.title,l),rp(r,l.currency,null,l);return{offers:[...n.values()].sort((a,l)=>Number(l.value-a.value)),totals:[...r.values()]}}var sp=({title:e,currency:t,units:n,refunded:r,points:s,value:i})=>c`<tr>
    <th scope="row">${_(e,o("合计","Total"))}</th>
    <td class="number">${k(n)}</td>
    <td class="number">${r?ce(-r,t):"–"}</td>
    <td class="number">${ce(i,t)}<small>${me(s).replace("-","−")}</small></td>
  </tr>`;function Zb({till:e,start:t,name:n}){let{value:r,problem:s}=F(`week ${t}`,()=>Qb(e,t));return c`<div class="week">
    <h3>${n&&`${n} · `}${pr(t,t+Wa-1)}</h3>
    ${s?c`<${Z} problem=${s} />`:!r&&X()}
    ${r&&(r.offers.length?c`<table>
          <thead><tr>
            <th>${o("权益","Offer")}</th>
            ${[o("销量","Units"),o("退款","Refunds"),o("净销售额","Net sales")].map(i=>c`<th class="number">${i}</th>`)}
          </tr></thead>
          <tbody>${r.offers.map(sp)}</tbody>
          <tfoot>${r.totals.map(sp)}</tfoot>
        </table>`:c`<p class="soft">${o("暂无销售。","No sales.")}</p>`)}
  </div>`}function ip({till:e}){let[t,n]=S(op),r=Array.from({length:t},(i,a)=>Xb(W.now())-a*Wa),s=[o("本周","This week"),o("上周","Last week")];return c`<section>
    <h2>${o("每周销售","Weekly sales")}</h2>
    <p class="soft">${o("退款从退款当周的销售额中扣除，不扣减销量。","A refund lowers net sales in the week it is made, but not the units sold.")}</p>
    ${r.map((i,a)=>c`<${Zb} key=${i} till=${e} start=${i} name=${s[a]} />`)}
    <button class="quiet" onClick=${()=>n(t+op)}>${o("查看更早","Earlier weeks")}</button>
  </section>`}var ap=()=>[["",o("核销","Sell")],["offers",o("权益","Offers")],["sales",o("统计","Sales")],["tills",o("设备管理","Devices")],["month",o("对账结算","Payouts")]];function ew({till:e,open:t}){if(!e.seesAll)return null;let n=ap().filter(([r])=>e.mayManage||["","sales","month"].includes(r));return c`<p class="rooms">
    ${n.map(([r,s])=>c`<a href=${r?E("shop",r):E("shop")} aria-current=${r===t?"page":null}>${s}</a>`)}
  </p>`}var lp=({detail:e,close:t})=>c`<${Be} look="bad" word=${o("已停用","OFF")}>
    <p>${e}</p>
    <${wa} />
    <button class="key" onClick=${t}>${o("移除本机密钥","Remove this key")}</button>
  <//>`,tw=3e4;function nw({key:e}){let[t,n]=S(0);z(()=>{let s=setInterval(()=>n(i=>i+1),tw);return()=>clearInterval(s)},[]);let{problem:r}=F(`open ${e}`,()=>Ms(e),t);return r?.code==="closed"?r.detail:""}function ow({till:e,kept:t,room:n,close:r}){let[s,i]=S(0),a=Rr().version+Fm()+s,l=()=>i(u=>u+1),d=nw(e);if(du(e,l),d)return c`<${lp} detail=${d} close=${r} />`;let m={till:e,version:a,done:l};return c`<div>
    <h1>${km(e)}</h1>
    <${ew} till=${e} open=${n} />
    ${n==="offers"&&c`<${Da} ...${m} />`}
    ${n==="sales"&&c`<${ip} till=${e} />`}
    ${n==="tills"&&c`<${np} ...${m} />`}
    ${n==="month"&&c`<${Eu} ...${m} />`}
    ${n===""&&c`<${va} till=${e} kept=${t}>
      ${u=>c`<div>
        <${ep} till=${e} version=${a} />
        <${tp} till=${e} version=${a} sent=${u} />
        <${mu} till=${e} />
        ${!e.mayManage&&c`<${Da} till=${e} version=${a} done=${null} />`}
        <button class="quiet" onClick=${r}>${o("退出并移除本机密钥","Sign out and remove the key")}</button>
      </div>`}
    <//>`}
  </div>`}var rw=5e3;async function sw(e){let t=await Pc(e);return t&&await So(t,!1),vu()}function cp(e){let[t="",n=""]=e.rest,[r,s]=S(0),i=Gm(),{value:a,problem:l}=F("till",()=>sw(e),r),d=()=>s(r+1),m=l?.status===0;z(()=>{let f=m&&setTimeout(d,rw);return()=>clearTimeout(f||void 0)},[l]);let u=()=>{ku(),d()},p=()=>{location.hash=E("shop")};if(t==="join"&&n)return c`<div class="desk"><${xu} shop=${n} opened=${p} /></div>`;if(a?.till){let f=ap().some(([h])=>h===t)?t:"";return c`<div class="desk"><${ow} till=${a.till} kept=${i} room=${f} close=${u} /></div>`}return l?.code==="closed"?c`<div class="desk"><${lp} detail=${l.detail} close=${u} /></div>`:c`<div class="desk">
    <h1>${o("商户收银台","Merchant till")}</h1>
    <${va} till=${null} kept=${i} />
    ${(a??l)&&c`<${wa} />`}
    ${a&&c`<${Qu} opened=${d} />`}
    ${l&&c`<${Z} problem=${l} /><button onClick=${d}>${o("重试","Try again")}</button>`}
    ${!a&&!l&&X()}
  </div>`}b();b();b();var iw=20;async function aw(e,{batch:t,submission:n}){let{data:r}=await e.read(`/v1/activities/${t.id}/conflicts`),{count:s=0,root:i=""}=n.leaf.effects.conflicts??{},a=({conflict:l,siblings:d},m)=>{let u=d.map(p=>_t(p)??new Uint8Array);return Te(jl(m,s,$r(JSON.stringify(l)),u))===i};return(r.length!==s||!r.every(a))&&Ne("conflicts","the conflicts are not those of the submission"),r}function dp({verifier:e,review:t}){let{value:n,check:r,problem:s}=F(`conflicts ${t.batch.id}`,()=>aw(e,t));return c`<section data-conflicts=${n?.length}>
    <h2>${o("冲突","Conflicts")}</h2>
    ${r&&c`<${dt} check=${r} />`}
    ${s&&c`<${Z} problem=${s} />`}
    ${n&&c`<p data-fact data-mark="checked">
      ${n.length?o(`${k(n.length)} 条记录的活动在别处已经计入，这里不再计算。`,`${k(n.length)} records were counted elsewhere before. They count nothing here.`):o("没有活动在别处计入过。","Nothing was counted elsewhere before.")}
      ${" "}<${se} is="checked" />
    </p>`}
    <ul>
      ${n?.slice(0,iw).map(({conflict:{record:i,leaf:a,first:l}})=>c`<li>
          ${o(`记录 ${i}：已由 `,`record ${i}: counted by `)}
          <a href=${E("leaf",`${a}`)}>${o(`日志条目 ${a}`,`entry ${a}`)}</a>
          ${o(` 的记录 ${l} 计入`,`, record ${l}`)}
        </li>`)}
    </ul>
  </section>`}b();var lw=86400,cw=5;function mp(e){let t=new Map,n=e.filter(({record:i})=>i.source==="event").sort((i,a)=>i.record.account<a.record.account?-1:i.record.account>a.record.account?1:i.record.start-a.record.start),r=new Map,s=null;for(let i of n){let{account:a,start:l,end:d,inputs:m}=i.record,u=[a,l%lw,d-l,...m].join(" "),p=l%60&&d%60?r.get(u):void 0;s?.record.account===a&&l<s.record.end?t.set(i.index,s.index):p!==void 0&&t.set(i.index,p),r.set(u,p??i.index),(s?.record.account!==a||d>s.record.end)&&(s=i)}return t}function up({doubles:e}){if(!e.length)return null;let t=e.slice(0,cw).map(n=>n.join(o(" 和 "," and "))).join(o("、",", "));return c`<p class="alarm" data-doubles=${e.length}>
    ${o(`${k(e.length)} 条记录可能是重复报送：同一账户同时有两次行程，或两天的行程分秒不差。可在下面查看记录：${t}。`,`${k(e.length)} ${e.length===1?"record":"records"} could be reported twice: one account has two rides at once, or the same ride to the second on two days. You can look at them below: ${t}.`)}
  </p>`}b();b();b();var Es=class{oHash;iHash;blockLen;outputLen;canXOF=!1;finished=!1;destroyed=!1;constructor(t,n){if(xl(t),kl(n,void 0,"key"),this.iHash=t.create(),typeof this.iHash.update!="function")throw new Error("expected Hash instance");this.blockLen=this.iHash.blockLen,this.outputLen=this.iHash.outputLen;let r=this.blockLen,s=new Uint8Array(r),i,a;try{if(n.length>r){let l=t.create();try{i=new Uint8Array(vl(l.outputLen)),l.update(n).digestInto(i)}finally{l.destroy()}}s.set(i??n);for(let l=0;l<s.length;l++)s[l]^=54;this.iHash.update(s),this.oHash=a=t.create();for(let l=0;l<s.length;l++)s[l]^=106;a.update(s)}catch(l){throw this.iHash.destroy(),a?.destroy(),l}finally{ti(s),i&&ti(i)}}update(t){return gr(this),this.iHash.update(t),this}digestInto(t){gr(this),Sl(t,this),this.finished=!0;let n=t.subarray(0,this.outputLen);this.iHash.digestInto(n),this.oHash.update(n),this.oHash.digestInto(n),this.destroy()}digest(){return gr(this),Cl(this)}_cloneInto(t){let n=t;t||=Object.create(Object.getPrototypeOf(this),{});let{oHash:r,iHash:s,finished:i,destroyed:a,blockLen:l,outputLen:d,canXOF:m}=this;return t=t,t.finished=i,t.destroyed=a,t.blockLen=l,t.outputLen=d,t.canXOF=m,t.oHash=r._cloneInto(n?.oHash),t.iHash=s._cloneInto(n?.iHash),t}clone(){return this._cloneInto()}destroy(){this.destroyed=!0,this.oHash.destroy(),this.iHash.destroy()}},pp=(()=>{let e=((t,n,r)=>Tl(new Es(t,n),r));return e.create=(t,n)=>new Es(t,n),e})();b();Ml.sha512=ni;var qa=$n.CURVE().n,Ua=3,Fs=(...e)=>ni(Io(...e)),Ls=e=>BigInt(`0x${Te(e.slice().reverse())}`),dw=(e,t)=>Uint8Array.from({length:t},(n,r)=>Number(e>>BigInt(8*r)&255n));function fp(e,t){for(let n=0;;n+=1)try{let r=$n.fromBytes(Fs([Ua,1],e,t,[n,0]).subarray(0,32)).clearCofactor();if(!r.is0())return r}catch{}}var gp=(e,t)=>Fs([Ua,2],e,...t,[0]).slice(0,16),hp=e=>Fs([Ua,3],e.clearCofactor().toBytes(),[0]);function $p(e,t){let{scalar:n,prefix:r,pointBytes:s}=Il.getExtendedPublicKey(e),i=fp(s,t),a=i.multiply(n),l=Ls(Fs(r,i.toBytes()))%qa,d=[i,a,$n.BASE.multiply(l),i.multiply(l)].map(p=>p.toBytes()),m=gp(s,d),u=(l+Ls(m)*n)%qa;return{key:s,proof:Io(a.toBytes(),m,dw(u,32)),output:hp(a)}}function yp(e,t,n){let[r,s]=[e.slice(32,48),Ls(e.slice(48))];if(e.length!==80||s>=qa)return null;try{let[i,a]=[$n.fromBytes(e.slice(0,32)),$n.fromBytes(t)];if(a.isSmallOrder())return null;let l=fp(t,n),d=(u,p)=>u.multiply(s,!1).subtract(p.multiply(Ls(r),!1)).toBytes(),m=[l.toBytes(),i.toBytes(),d($n.BASE,a),d(l,i)];return Te(gp(t,m))===Te(r)?hp(i):null}catch{return null}}var bp=182,Ha=2,mw=[{draws:73,wrong:0},{draws:98,wrong:1},{draws:bp,wrong:Ha}],Bs=e=>rt(e)??new Uint8Array,wp=(e,t,n)=>Io(`tanji/draw@v1
`,Bs(e),Bs(t),Bs(n)),vp=e=>Fn(`tanji/sample@v2
`,e);function kp(e,t,n,r){let s=pp(hr,e,ct(`tanji/draw-key@v1
`)),{key:i,proof:a,output:l}=$p(s,wp(t,n,r));return{seed:vp(l),proof:Te(a),key:Qe(i)}}function xp(e,t,n,r,s){let i=yp(Bs(e),_t(t)??new Uint8Array,wp(n,r,s));return i&&{seed:vp(i),proof:e,key:t}}function Sp(e,t){let n=0n,r=t.map(s=>n+=s);return n?Array.from({length:bp},(s,i)=>{let a=[24,16,8,0].map(d=>i>>>d&255),l=BigInt(`0x${Te(Fn(e,a).subarray(0,16))}`)%n;return r.findIndex(d=>l<d)}):[]}function Tp(e,t,n){let r=e.earlier.filter(p=>t[p]),s=t.every((p,f)=>!p||n(f)),i=mw.map(({draws:p,wrong:f})=>{let h=e.drawn.slice(0,p),g=[...new Set([...r,...h])],y=h.filter(T=>n(T)==="except").length,C=g.some(T=>!n(T));return{draws:p,sample:g,wrong:y,isOpen:C,isDecided:y<=f||y>Ha}}),{isOpen:a,wrong:l,sample:d,draws:m}=i.find(({isDecided:p})=>p)??i[0];return{says:s?"accept":l>Ha?"reject":a?"look further":"accept",sample:d,wrong:l,draws:m}}b();b();var Ws=20,Cp=(e,t)=>rt(e.toString(16).padStart(2*t,"0"))??new Uint8Array,uw=({batch:e,size:t,root:n})=>Fn(`tanji/sample@v1
`,rt(e)??[],Cp(t,8),rt(n)??[]);function Op(e,t,n){let r=uw(e),s=new Set;for(let i=0;s.size<Math.min(n,t);i+=1){let a=Te(Fn(r,Cp(i,4)).subarray(0,8));s.add(Number(BigInt(`0x${a}`)%BigInt(t)))}return[...s]}async function Rp({size:e,root:t},n){let r={size:e,root:Qe(rt(t)??new Uint8Array)},s=await fr(`log/consistency?from=${e}`),{policy:i}=await Zt(),a=await Xt(u=>Al(r,s,i,u));Qt(a);let{block:l}=n.leaf,d=await ht(e-1),m=e<a.size?await ht(e):null;(d.leaf.block!==l||m?.leaf.block===l)&&Ne("sample","the sample was not drawn from the tree right after the submission")}var pw={findings:{},drawn:Ws,others:[],isKept:!1,isSaved:!1,signed:null,rows:{},files:[],source:{heading:[],rows:{}}},Pp=new Map,za=e=>`verification ${e}`;function fw(e,t){let n=Object.entries(t.rows).filter(([s])=>t.findings[Number(s)]),r=t.isKept?JSON.stringify({...t,rows:Object.fromEntries(n)}):null;return je(za(e),r),r!==null&&dr(za(e))===r}function jp(e){let t=()=>Pp.get(e)??at(za(e))??pw,[n,r]=S(t),s=a=>{let l={...t(),isSaved:!1,...typeof a=="function"?a(t()):a};return l.isKept=fw(e,l),Pp.set(e,l),r(l),l.isKept},i=!n.isKept&&!n.isSaved&&Object.keys(n.findings).length>0;return z(()=>{let a=l=>l.preventDefault();return i&&addEventListener("beforeunload",a),()=>removeEventListener("beforeunload",a)},[i]),[n,s]}var _e=({findings:e},t)=>e[t]??{is:"",note:"",at:0},nr=({findings:e},t)=>Object.keys(e).map(Number).filter(n=>e[n]?.is===t).sort((n,r)=>n-r);function ot(e){let t=[];for(let n of e){let r=t.at(-1);r&&r[1]===n-1?r[1]=n:t.push([n,n])}return t}b();b();var Ap=7*864e5-6e4;async function Mp(e){let{data:t}=await le("v1/schemes?limit=500");return t.find(n=>n.scheme===e)?.reviewers||1}function Ip(e,{ledger:t,member:n,key:r,keys:s}){let i=Ft(e),{type:a,not_after:l,body:d,id:m,ledger:u}=JSON.parse(i??"{}"),p=(h,g)=>{throw new Error(o(h,g))};if(!i||a!=="activity.attest")return p("这不是核查结论的文件。","This is not the file of a verdict.");if(u!==t)return p("这个结论属于另一个账本。","This verdict is for another ledger.");if(l<=W.now())return p("文件已过期，请同事重新签署。","The file has expired. Ask your colleague to sign again.");let{signatures:f}=JSON.parse(e);for(let{keyid:h,sig:g}of f){let y=s.find(R=>R.keyid===h),[C,T]=[_t(y?.public??""),_t(g)];if(!y||!C||!T)return p(`签署人不属于 ${n}。`,`Somebody has signed who does not belong to ${n}.`);if(!_l(Pl(hn,i),T,C))return p("文件在签署后被改动过，请同事重新发送。","The file was changed after it was signed. Ask your colleague to send it again.")}return f.some(({keyid:h})=>h===r)?p("您已经签署过。请把文件发给另一位同事。","You have signed this already. Send the file to a colleague."):{envelope:e,command:{id:m,signed:0,not_after:l,text:i},body:d,signatures:f.length}}function Ka({body:e},t=[]){let n={},r=(s,i)=>{for(let[a,l]of s)for(let d=a;d<=l;d+=1)n[d]={is:i,note:"",at:0}};return r("looked"in e?e.looked:t.map(s=>[s,s]),"fine"),r(e.except,"except"),n}var Ja=new Map,qs=e=>Ja.get(e)??null,_p=e=>Ja.set(e.body.batch,e),Vp=e=>Ja.delete(e);b();var Us=864e5,gw=7;function hw({provider:e,programme:t},{member:n},r){return e===n?o("该批次由贵机构报送","you reported it yourself"):r.find(({slug:i})=>i===t)?.sponsor===n?o("该批次的积分由贵机构出资","you pay for its points"):""}var Ga=new Map;function $w(e){let t=Ga.get(e)??en("methodologies",e).then(({json:n})=>n);return Ga.set(e,t),t.catch(()=>Ga.delete(e)),t}var Dp=async()=>(await le("v1/programmes?limit=500")).data;async function Np(e,t,n){let r=await $w(e.methodology),{settle_days:s,attest_within_days:i}=r.handling,a=e.submitted_at??0;return{batch:e,method:r,whyNot:hw(e,t,n),from:a+s*Us,until:a+i*Us}}var Ep=async(e,t)=>Np(e,t,await Dp());async function yw(e){let t=[];for(let i="";i!==null;){let a=`/v1/activities?state=submitted&limit=500${i&&`&cursor=${i}`}`,l=await e.read(a);t.push(...l.data),i=l.next}let n=({methodology:i})=>e.methodologies.includes(i.replace(/@.*/,"")),r=await Dp(),s=await Promise.all(t.filter(n).map(i=>Np(i,e,r)));return s.sort((i,a)=>i.until-a.until||(i.batch.id<a.batch.id?-1:1)),{own:s,others:t.length-s.length}}function Ya(e){let t=Math.floor((e-W.now())/Us);return t<0?o(`${Se(e)}（已到期）`,`${Se(e)}, overdue`):o(`${Se(e)}（还有 ${t} 天）`,`${Se(e)}, ${t} days left`)}function To({whyNot:e,from:t}){return e?o(`不能核查：${e}`,`not for you: ${e}`):t>W.now()?o(`${Se(t)} 起可以接受`,`can be accepted from ${Se(t)}`):""}function bw({batch:{header:e},method:t}){let[n="",r=""]=[e?.period_start,e?.period_end].map(s=>Ce(s??0,t).slice(0,10));return n===r?n:`${n} – ${r}`}var Lp=({batch:e})=>xe(e.counted_ug,6,0),ww=[{name:"due",plain:({until:e})=>Ao(e)},{name:"accept_from",plain:({from:e})=>Ao(e)},{name:"batch",plain:({batch:e})=>e.id},{name:"methodology",plain:({batch:e})=>e.methodology},{name:"provider",plain:({batch:e})=>e.provider},{name:"records",plain:({batch:e})=>e.count},{name:"grams",plain:e=>Lp(e).replace(/,/g,"")},{name:"conflict_of_interest",plain:({whyNot:e})=>e}];function vw({waiting:e,members:t,objected:n}){let{batch:r,method:s,until:i}=e,a=i-W.now()<gw*Us;return c`<li>
    <a href=${E("verifier",r.id)}>${_(s.title)}, ${bw(e)}</a>
    <span class=${a?"tag bad":""}>${o("截止 ","due ")}${Ya(i)}</span>
    <small>
      ${_(t.get(r.provider),r.provider)} · ${k(r.count)} ${o("条记录","records")} ·
      ${" "}${Lp(e)} g · <code>${r.id.slice(0,8)}…${r.id.slice(-4)}</code>
    </small>
    ${n.has(r.leaves[0])&&c`<span class="tag bad" data-objected>${o("有异议待处理","open objection")}</span>`}
    ${To(e)&&c`<span class="tag ${e.whyNot?"bad":""}">${To(e)}</span>`}
  </li>`}function Fp({verifier:e,version:t}){let n=be(),{value:r,problem:s}=F(`waiting ${e.member}`,()=>yw(e),t),i=pc({kind:"objection",state:"current"},t),a=new Set(i.value?.map(({about:m})=>m));if(s)return c`<${Z} problem=${s} />`;if(!r)return X();let{own:l,others:d}=r;return c`<section>
    <h2>${o("等待核查的批次","Pending batches")}</h2>
    ${!l.length&&c`<p class="empty">${o("目前没有等待核查的批次。","No batches are pending.")}</p>`}
    <ol class="due">${l.map(m=>c`<${vw} key=${m.batch.id} waiting=${m} members=${n} objected=${a} />`)}</ol>
    ${d>0&&c`<p class="soft">${o(`另有 ${d} 个批次等待其他方法学的核查机构。`,`${d} more wait for verifiers of other methodologies.`)}</p>`}
    ${l.length>0&&c`<button class="quiet" onClick=${()=>Cr("waiting",ww,l)}>${o("将列表导出 CSV","Save the list as CSV")}</button>`}
  </section>`}var or=e=>e.map(({outcome:t,ug:n})=>t!=="counted"&&t!=="cut"?0n:n<0n?-n:n),Ht=(e,{inputs:t,keys:n,quality:r})=>({inputs:Object.fromEntries(e.inputs.map(({input:s},i)=>[s,t[i]??""])),keys:Object.fromEntries(e.keys.map(({key:s,values:i},a)=>[s,i[n[a]??-1]??""])),quality:r});function Xa({method:e,factors:t},n,r=null){let s=Ht(e,n),i=Ql(e,s,Xl(n.start,n.end,e),t),a=Object.fromEntries(Object.entries(i).map(([l,{value:d}])=>[l,d]));return{given:s,rows:i,computed:Zl(e,s,a,r)}}var kw=new TextEncoder,Bp=e=>$r(kw.encode(JSON.stringify(e)));function xw(e,{leaf:t},n){let r=e.map(({record:i})=>Bp(i));(r.length!==n.count||Te(ii(r))!==n.records_root)&&Ne("records","the node shows other records than the provider has signed");let s=e.map(({result:i})=>Bp(i));return Te(ii(s))!==t.effects.results_root&&Ne("results","the node shows other results than the log has"),r}async function Sw(e,t){return(await e.readLines(`/v1/activities/${t}/records`)).trim().split(`
`).map(r=>JSON.parse(r))}var Wp=(e,t)=>{throw new He({status:409,code:"draw_key",detail:o(e,t)})};function Tw(e,t,n,r){if(t.drawn_by!=="verifier")return null;let{body:s}=qs(t.id)??{},i=e.draw(t.id,n),a=e.undrawn.has(t.id)||s&&"draw"in s&&!s.draw;return!r||a||t.method==="program"&&r!==i.key?{...i,proof:null}:s&&"draw"in s&&s.draw?xp(s.draw,r,e.ledger,t.id,n)??Wp("同事的结论没有用贵机构的抽样密钥抽取样本，请不要签署。","The sample of this verdict was not drawn with the sampling key of your organisation. Do not sign it."):r===i.key?i:Wp("您的密钥抽取的样本不是本批次的有效样本。请选择本批次报送之前登记的抽样密钥文件。","Your key draws another sample than the one that counts. Choose the file of the sampling key that was registered before the batch came.")}var Cw=({leaf:e,body:t})=>({...e.public,...t});async function qp(e,t){let n=await e.read(`/v1/activities/${t}`),r=await ht(n.leaves[0]??0),s=Cw(r);r.leaf.id!==n.id&&Ne("answer","the entry is not that of this batch");let i=await e.read(`/v1/activities/${t}/sample`),a=Tw(e,n,s.records_root,i.draw_key);a||await Rp(i,r);let l=await Sw(e,t),d=xw(l,r,s),m=await en("methodologies",s.methodology,s.methodology_digest),u=await en("factors",s.factors,s.factors_digest),[p]=ec(m.json);p&&Ne("calculator",`this page computes the example "${p}" in another way`);let f={method:m.json,factors:u.json},h=l.map(({record:M,result:D,later:I},$)=>{let{computed:w}=Xa(f,M),{outcome:x="",ug:V="0"}=D??{},O=BigInt(V),L=kr(x,O,w);return{index:$,record:M,hash:Te(d[$]),outcome:x,ug:O,isGone:!!I,computed:w,agrees:L}}),g=await Ep(n,e),y=a&&{...a,drawn:Sp(a.seed,or(h)),earlier:i.earlier??[]},C=await Mp(n.scheme),{rules:T}=await e.read("/v1/ledger"),R=y!==null&&T>=4;return{...g,...f,header:s,submission:r,sample:i,draw:y,hasMethod:R,people:C,records:h}}var rr=({draw:e,records:t},n)=>e&&Tp(e,or(t),r=>_e(n,r).is);b();b();var Qa=e=>mc()[e]??e,kt=e=>`${xe(e,6,3)} g`,Ow=({name:e,row:t,sources:n})=>{let r=n.find(s=>s.source===t.source);return c`<li>
    <code>${e}</code> = ${k(t.value)} ${t.unit.replace("ug","µg")}
    <small> ${t.published}${r&&c`. ${r.title}, ${r.locator}`}</small>
  </li>`};function Hs({review:e,reviewed:t}){let{method:n,factors:r}=e,s=[],{given:i,rows:a,computed:l}=Xa(e,t.record,s),d=[...n.inputs.map(({input:u,unit:p})=>c`<li><code>${u}</code> = ${k(i.inputs[u]??"")} ${p}</li>`),...n.keys.map(({key:u})=>c`<li><code>${u}</code> = ${i.keys[u]}</li>`),...n.parameters.map(({parameter:u,value:p,unit:f})=>c`<li><code>${u}</code> = ${k(p)} ${f}</li>`),...Object.entries(a).map(([u,p])=>c`<${Ow} name=${u} row=${p} sources=${r.sources} />`),...s.map(({text:u,value:p})=>c`<li><code>${u}</code> = ${k(String(p))}</li>`)],m=kr(t.outcome,t.ug,l);return c`<div>
    <ol class="computation">${d}</ol>
    <p data-fact data-mark=${m?"checked":"wrong"}>
      ${o("本浏览器算得","This browser gets")} <b>${kt(l.micrograms)}</b>,
      ${" "}${o("账本记为","the ledger says")} ${kt(t.ug)} (${Qa(t.outcome)})
      ${" "}<${se} is=${m?"checked":"wrong"} />
    </p>
  </div>`}b();b();b();var Rw=[[1n,1n],[1000n,1n],[1n,1000n],[1609344n,1000n]];function Pw(e){let[,t="",n=""]=/^\s*(\d[\d,]*)(?:\.(\d+))?\s*$/.exec(e)??[];return t?BigInt(t.replace(/,/g,"")+n.slice(0,9).padEnd(9,"0")):null}function jw(e,t){let n=Pw(e);return n===null||!/^\d+$/.test(t)?e===t:Rw.some(([r,s])=>n*r/s/10n**BigInt(9)===BigInt(t))}var Za=(e="")=>e.padStart(2,"0"),Aw=(e,t)=>/:\d\d(\.\d+)?(Z|[+-]\d\d:?\d\d)$/.test(e)&&Math.floor(Date.parse(e)/1e3)===t||/^\d{10}(\d{3})?$/.test(e)&&Number(e.slice(0,10))===t;function Mw(e,t){let[n,r,s,i]=/(\d{4})\D?(\d{1,2})\D?(\d{1,2})(?!\d)/.exec(e)??[],a=/(\d{1,2}):(\d{2})(?::(\d{2}))?/.exec(e),l=!!n&&`${r}-${Za(s)}-${Za(i)}`===t.slice(0,10),[,d,m,u]=a??[],p=a!==null&&`${Za(d)}:${m}:${u??t.slice(17)}`===t.slice(11);return l&&p?"all":l&&!a?"date":p&&!n?"clock":null}function zs(e,t,n){let r=e.map(a=>Aw(a,n)?"all":Mw(a,t)),s=r.indexOf("all"),i=[r.indexOf("date"),r.indexOf("clock")];return s>=0?[s]:i.includes(-1)?[]:i}function Ks(e,t){let n=e.findIndex(r=>jw(r,t));return n<0?[]:[n]}function Iw(e,{method:t}){let n=Date.parse(e);return Number.isNaN(n)?e:Ce(n/1e3,t)}function _w({inputs:e},{method:t}){let n=e.split(" ");return[...t.inputs.map((r,s)=>n[s]??""),...t.keys.map(({values:r},s)=>r[Number(n[t.inputs.length+s])]??"")]}var Up=e=>/^\d+$/.test(e)?k(e):e;function sr(e,{record:t},n,r){let{method:s}=e,{inputs:i,keys:a}=Ht(s,t),l=n?_w(n,e):[],d=(u,p,f,h=null)=>({name:u,recorded:Up(p),listed:f===void 0?null:Up(f),isSame:p===f,columns:h}),m=(u,p,f)=>{let h=Ce(p,s);return d(u,h,f&&Iw(f,e),r&&zs(r,h,p))};return[m(o("开始","From"),t.start,n?.start),m(o("结束","To"),t.end,n?.end),...s.inputs.map(({input:u,unit:p},f)=>{let h=i[u]??"";return d(`${El(u)} (${p})`,h,n&&l[f],r&&Ks(r,h))}),...s.keys.map(({key:u},p)=>d(u,a[u]??"",n&&l[s.inputs.length+p])),d(o("账户","Account"),t.account,n?.account),d(o("源事件标签","Event tag"),t.tag,n?.tag)]}function Hp(e,t,n,r){if(!n)return"missing";let s=sr(e,t,n,r);return s.every(({isSame:i})=>i)?r?s.some(({columns:i})=>i?.length===0)?"unfound":"checked":"listed":"wrong"}var Dn=({notes:e},t)=>e.rows[t],un=({notes:{files:e,source:t}},{record:n,index:r})=>gd(n,r,e,t.rows[r]??[]),Co=(e,t)=>Hp(e.review,t,Dn(e,t.index),e.notes.source.rows[t.index]),ir=e=>({missing:o("清单中没有","not in the list"),wrong:o("与报送方的清单不同","differs from the provider's list"),listed:o("与报送方的清单一致","as in the provider's list"),unfound:o("表格的行中没有这个数值或时间","a value is not in its row"),checked:o("与表格的行一致","as in its row")})[e];function Oo({is:e,name:t}){return e==="checked"?o(`证据文件 ${t} 与哈希一致`,`evidence ${t} matches the digest`):e==="wrong"?o(`证据文件 ${t} 与哈希不符`,`evidence ${t} does not match the digest`):e==="none"?o("没有附证据","no evidence attached"):o("缺少证据文件","evidence file missing")}function zp(e,t){let n=un(e,t).is,r=Co(e,t)==="checked"||t.outcome==="conflict";return t.agrees&&r&&(n==="checked"||n==="none")}var el=()=>[["fine",o("无误","Correct")],["except",o("剔除","Exclude")],["",o("待核查","Pending")]],Js=e=>el().find(([t])=>t===e)?.[1]??"";var Kp=({sample:e,others:t})=>[...e.map((n,r)=>({reviewed:n,drawn:r+1})),...t.map(n=>({reviewed:n,drawn:null}))],Vw=e=>e?Ao(e):"";function Dw(e){let{review:t,notes:n}=e,{batch:r,method:s,sample:i,draw:a,submission:l}=t,d=[...s.inputs.map(({input:u})=>u),...s.keys.map(({key:u})=>u)],m=({reviewed:u},p)=>{let{inputs:f,keys:h}=Ht(s,u.record);return f[p]??h[p]??""};return[{name:"batch",plain:()=>r.id},{name:"record",plain:({reviewed:u})=>u.index},{name:"drawn",plain:({drawn:u})=>u},{name:"record_hash",plain:({reviewed:u})=>u.hash},{name:"start",plain:({reviewed:u})=>Ce(u.record.start,s)},{name:"end",plain:({reviewed:u})=>Ce(u.record.end,s)},{name:"account",plain:({reviewed:u})=>u.record.account},...d.map(u=>({name:u,plain:p=>m(p,u)})),{name:"computed_ug",plain:({reviewed:u})=>String(u.computed.micrograms)},{name:"ledger_ug",plain:({reviewed:u})=>String(u.ug)},{name:"outcome",plain:({reviewed:u})=>u.outcome},{name:"computation",plain:({reviewed:u})=>u.agrees?"same":"different"},{name:"file",plain:({reviewed:u})=>Dn(e,u.index)?.file??""},{name:"line",plain:({reviewed:u})=>Dn(e,u.index)?.line??""},{name:"row",plain:({reviewed:u})=>({missing:"missing",wrong:"different",listed:"listed",unfound:"not_found",checked:"same"})[Co(e,u)]},{name:"evidence_sha256",plain:({reviewed:u})=>u.record.evidence},{name:"evidence",plain:({reviewed:u})=>({none:"",missing:"missing",checked:"same",wrong:"different"})[un(e,u).is]},{name:"evidence_file",plain:({reviewed:u})=>un(e,u).name},{name:"finding",plain:({reviewed:u})=>_e(n,u.index).is},{name:"note",plain:({reviewed:u})=>_e(n,u.index).note},{name:"found_at",plain:({reviewed:u})=>Vw(_e(n,u.index).at)},...a?[{name:"draw_proof",plain:()=>a.proof??""}]:[{name:"tree_size",plain:()=>i.size},{name:"tree_root",plain:()=>i.root}],{name:"log_entry",plain:()=>l.index}]}function tl(e,t){let n=Tr(Dw(e),Kp(t));return et(`verification-${e.review.batch.id}.csv`,"text/csv",n),e.change({isSaved:!0}),n}function Nw({work:e,looked:t,verdict:n}){let{review:r,notes:s}=e,{batch:i,method:a,sample:l,draw:d}=r;return c`<article class="onpaper">
    <h1>${o("核查工作底稿","Working papers of a verification")}</h1>
    <p>
      ${_(a.title)} (${i.methodology}). ${o("报送方","Provider")} ${i.provider}.
      ${" "}${o("批次","Batch")} <code>${i.id}</code>. ${o("记录","Records")} ${k(i.count)}.
      ${" "}${o("打印时间","Printed")} ${ne(Date.now())}.
    </p>
    <p>
      ${d?o("样本由核查机构的密钥抽取，证明为 ","The verifier's key drew the sample. The proof is "):o(`样本由账本在有 ${k(l.size)} 条条目时抽取，根哈希 `,`The ledger drew the sample when its log had ${k(l.size)} entries, with the root `)}
      <code>${d?d.proof??"–":l.root}</code>
    </p>
    ${n}
    <table>
      <thead>
        <tr>
          ${[o("记录","Record"),o("开始","From"),o("结果","Result"),o("清单","List"),o("证据","Evidence"),o("核查结果","Finding"),o("备注","Note")].map(m=>c`<th scope="col">${m}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${Kp(t).map(({reviewed:m,drawn:u})=>{let{is:p,note:f}=_e(s,m.index);return c`<tr>
            <td>${m.index}${u?"":" *"}</td>
            <td>${Ce(m.record.start,a)}</td>
            <td>${kt(m.ug)}${m.agrees?"":" ✗"}</td>
            <td>${ir(Co(e,m))}</td>
            <td>${Oo(un(e,m))}</td>
            <td>${Js(p)}</td>
            <td>${f}</td>
          </tr>`})}
      </tbody>
    </table>
    ${t.others.length>0&&c`<p>${o("* 不在抽取的样本中","* not in the drawn sample")}</p>`}
    <ul>${s.files.map(({name:m,digest:u})=>c`<li>${m}: SHA-256 <code>${u}</code></li>`)}</ul>
  </article>`}function Jp({work:e,looked:t,verdict:n}){return c`<section>
    <h2>${o("工作底稿","Working papers")}</h2>
    <p>
      ${o("每条看过的记录一行：输入、计算、对照结果、您的结论，以及重新抽样所需的数据。","One row for each record that was looked at: inputs, computation, comparisons, your finding, and what is needed to draw the sample again.")}
    </p>
    <p class="buttons">
      <button class="quiet" data-save="papers" onClick=${()=>tl(e,t)}>${o("导出 CSV","Save as CSV")}</button>
      <button class="quiet" onClick=${()=>print()}>${o("打印","Print")}</button>
    </p>
    <${Nw} work=${e} looked=${t} verdict=${n} />
  </section>`}b();b();var Ew=20,Lw=e=>e.filter(Boolean).length,Gs=(e,t)=>Object.values(t).some(({file:n})=>On(n)===e);async function Gp(e,t,n){let r=n.filter(u=>On(t[u]?.file??"")===e.name),s=new Map(r.map(u=>[t[u]?.line??0,u])),i=[],a=u=>u.filter(({line:p})=>s.has(p)).length;for(let u of await uo(e)){let p=[];for await(let f of u.rows(h=>h<=Ew||s.has(h)))p.push(f);a(p)>a(i)&&(i=p)}let l=Object.fromEntries(i.flatMap(({line:u,cells:p})=>s.has(u)?[[s.get(u),p]]:[])),d=Object.values(l)[0]?.length??0,m=i.filter(({line:u,cells:p})=>!s.has(u)&&p.length===d).map(({cells:u})=>u);return{heading:m.find(u=>Lw(u)===d)??m[0]??[],rows:l}}var Fw=({records:e})=>new Set(e.map(({record:t})=>t.evidence));function Bw({review:e,notes:t}){let n=Fw(e),r=t.files.filter(({digest:a})=>n.has(a)).length,s=t.files.filter(({digest:a})=>!n.has(a)),i=({name:a})=>Gs(a,t.rows);return c`<ul class="files">
    <${Ww} review=${e} notes=${t} />
    ${s.filter(i).map(({name:a})=>c`<li><${se} is="told" /> ${a}: ${o("导入的原始表格","the table that was imported")}</li>`)}
    ${r>0&&c`<li data-file="checked">
      <${se} is="checked" /> ${o(`${k(r)} 个文件是本批次记录的证据`,`${k(r)} files are evidence of records here`)}
    </li>`}
    ${s.filter(a=>!i(a)).map(({name:a,digest:l})=>c`<li data-file="wrong">
        <${se} is="wrong" /> ${a}:
        ${" "}${o("不是本批次任何记录的证据。它被改过，或属于别的批次。","not the evidence of any record here. It was changed, or belongs to another batch.")}
        <br /><small>SHA-256 <code>${l}</code></small>
      </li>`)}
  </ul>`}function Ww({review:e,notes:t}){let n=Object.keys(t.rows).length;return n?c`<li data-file="rows">
    <${se} is="told" /> rows.csv: ${o(`含本批次 ${k(n)} / ${k(e.records.length)} 条记录`,`rows of ${k(n)} of the ${k(e.records.length)} records`)}
  </li>`:null}function Yp(e){let{review:t,change:n,keep:r}=e,[s,i]=S(!1),[a,l]=S(""),d=async f=>{let h=await es(f,t.batch.id);if(h&&!Object.keys(h).length)return o(`${f.name} 中没有本批次的记录。`,`${f.name} has no row of this batch.`);if(h)return n({rows:h}),"";let g=await Ge(f);return r(f),n(y=>({files:[...y.files.filter(({name:C})=>C!==f.name),{name:f.name,digest:g,chosenFor:null}]})),""},m=async f=>{let h=[];for(let g of[...f]){l(o(`正在读取 ${g.name}…`,`Reading ${g.name}…`));let y=await d(g).catch(()=>o(`无法读取 ${g.name}。`,`${g.name} cannot be read.`));y&&h.push(y)}l(h.join(" "))},u=f=>{f.preventDefault(),i(!0)},p=f=>{f.preventDefault(),i(!1),m(f.dataTransfer?.files??[])};return c`<section>
    <h2>${o("报送方的文件","The provider's files")}</h2>
    <div class="drop ${s?"over":""}" onDrop=${p} onDragOver=${u} onDragLeave=${()=>i(!1)}>
      <label>
        ${o("把 rows.csv、原始表格和证据文件放到这里，或者选择文件","Drop rows.csv, the table and evidence here, or choose them")}<br />
        <input name="provided" type="file" multiple
          onChange=${f=>{m(f.currentTarget.files??[])}} />
      </label>
      <p class="soft">
        ${o("报送方的 tanji import 在表格旁写出 rows.csv，其中有每条记录对应的行。文件不会上传。","tanji import has written rows.csv beside the table of the provider. It leads from each record to its row. No file leaves this device.")}
      </p>
    </div>
    <p role="status" data-hint>${a}</p>
    <${Bw} ...${e} />
  </section>`}b();b();var qw=({line:e})=>e.listed===null?c`<td>–</td>`:c`<td data-same=${e.isSame}>
        <code>${gt(e.listed)}</code> ${!e.isSame&&c`<span class="tag bad">${o("不同","differs")}</span>`}
      </td>`;function Uw({line:{columns:e},source:t,cells:n}){return e?e.length?c`<td>
    ${e.map(r=>c`<code>${n[r]}</code> <small>${t.heading[r]??""}</small> `)}<${se} is="checked" />
  </td>`:c`<td><span class="tag bad">${o("行中没有","not in its row")}</span></td>`:c`<td></td>`}function Xp({work:e,reviewed:t}){let n=Dn(e,t.index),{source:r}=e.notes,s=r.rows[t.index];return c`<div class="scroll" tabindex="0" role="region" aria-label=${o(`记录 ${t.index} 的对照`,`Comparison of record ${t.index}`)}>
    <table class="beside">
      <thead>
        <tr>
          <td></td>
          <th scope="col">${o("账本中","In the ledger")}</th>
          ${s&&c`<th scope="col">${o("原始表格中","In the table")}</th>`}
          <th scope="col">${o("报送方的清单","In the provider's list")}</th>
        </tr>
      </thead>
      <tbody>
        ${sr(e.review,t,n,s).map(i=>c`<tr>
            <th scope="row">${i.name}</th>
            <td><code>${gt(i.recorded)}</code></td>
            ${s&&c`<${Uw} line=${i} source=${r} cells=${s} />`}
            <${qw} line=${i} />
          </tr>`)}
      </tbody>
    </table>
  </div>`}function Qp({work:e,index:t}){let n=Dn(e,t);if(!n)return null;let r=o(`${On(n.file)} 第 ${k(n.line)} 行`,`${On(n.file)}, line ${k(n.line)}`),{heading:s,rows:i}=e.notes.source,a=i[t];return a?c`<div>
    <h3>${r}</h3>
    <dl class="cells">
      ${a.map((l,d)=>c`<div><dt>${s[d]??d+1}</dt><dd>${l||"–"}</dd></div>`)}
    </dl>
  </div>`:c`<p class="soft">${o("来自 ","From ")}${r}</p>`}var Zp={missing:"told",checked:"checked",wrong:"wrong"};function Hw({work:e,reviewed:t}){let{change:n}=e,[r,s]=S(!1),{record:i,index:a}=t,l=un(e,t);if(l.is==="none")return c`<p class="soft">${Oo(l)}</p>`;let d=async m=>{let[u]=m.currentTarget.files??[];if(!u)return;s(!0);let p={name:u.name,digest:await Ge(u),chosenFor:a};n(f=>({files:[...f.files.filter(({chosenFor:h})=>h!==a),p]})),s(!1)};return c`<div>
    <p data-fact data-evidence=${l.is} data-mark=${Zp[l.is]}>
      ${Oo(l)} <${se} is=${r?"waiting":Zp[l.is]} />
      <br /><small>SHA-256 <code>${i.evidence}</code></small>
    </p>
    <label>${o("与文件对照","Compare a file")} <input type="file" onChange=${d} /></label>
  </div>`}function zw({work:e,index:t}){let{notes:n,change:r,isOpen:s}=e,i=_e(n,t),a=l=>{r(d=>({findings:{...d.findings,[t]:{..._e(d,t),...l,at:Date.now()}}}))};return c`<fieldset class="judge" disabled=${!s}>
    <legend>${o(`记录 ${t} 的核查结果`,`Finding on record ${t}`)}</legend>
    ${el().map(([l,d])=>c`<label>
        <input type="radio" name="finding-${t}" value=${l} checked=${i.is===l} onChange=${()=>a({is:l})} /> ${d}
      </label>`)}
    <label class="note-field">
      ${o("备注","Note")}
      <input value=${i.note} onInput=${l=>a({note:l.currentTarget.value})} />
    </label>
  </fieldset>`}function ef({work:e,reviewed:t,twin:n}){let[r,s]=S(!1),{review:i,notes:a}=e,{index:l,record:d,agrees:m}=t,u=Co(e,t),p=un(e,t),{is:f}=_e(a,l),h=[n!==void 0&&o(`疑似与记录 ${n} 重复`,`possible duplicate of record ${n}`),!m&&o("计算结果不同","computed differently"),(u==="wrong"||u==="unfound")&&ir(u),p.is==="wrong"&&Oo(p)].filter(Boolean);return c`<details class="record" data-record=${l} data-row=${u} data-finding=${f||"open"}
    onToggle=${g=>s(g.currentTarget.open)}>
    <summary>
      <b>${l}</b>
      <span>${Ce(d.start,i.method)}</span>
      <span>${kt(t.ug)}</span>
      ${t.outcome!=="counted"&&c`<span class="tag">${Qa(t.outcome)}</span>`}
      ${(u==="checked"||u==="listed")&&c`<span>${ir(u)} <${se} is="checked" /></span>`}
      ${p.is==="checked"&&c`<span>${o("证据","evidence")} <${se} is="checked" /></span>`}
      ${h.map(g=>c`<span class="tag bad">${g}</span>`)}
      ${(e.isOpen||f)&&c`<span class="tag ${f==="fine"?"good":f?"bad":""}">${Js(f)}</span>`}
    </summary>
    ${r&&c`<div class="inside">
      <${Xp} work=${e} reviewed=${t} />
      <${Qp} work=${e} index=${l} />
      <h3>${o("证据","Evidence")}</h3>
      <${Hw} work=${e} reviewed=${t} />
      <h3>${o("计算步骤","How it is computed")}</h3>
      <${Hs} review=${i} reviewed=${t} />
      <${zw} work=${e} index=${l} />
    </div>`}
  </details>`}b();b();b();b();function ar(e,t){return e.flatMap(({index:n,leaf:r,body:s})=>{let{batch:i,records:a,reason:l}=s;return r.type==="activity.revoke"&&r.outcome==="applied"&&i===t?[{time:r.time,reason:l,records:a,index:n}]:[]})}var tf={false_data:["数据有误","the data was false"],double_counted:["重复计算","counted twice"],wrong_method:["方法学适用错误","the wrong method was used"],consent:["未经本人同意","consent was missing"],other:["其他原因","another reason"]},nf=Object.keys(tf),pn=e=>o(...tf[e]??[e,e]),Kw=e=>e.reduce((t,[n,r])=>t+r-n+1,0);function Jw({methodology:e,count:t,state:n},r){let s=r.at(-1);if(!s)return"";let i=Ct(s.time),a=[...new Set(r.map(({reason:m})=>pn(m)))].join(o("、",", "));if(n==="revoked"||r.some(({records:m})=>!m))return o(`${i}全部收回：${a}。`,`All of it was revoked, on ${i}: ${a}.`);let l=r.reduce((m,{records:u})=>m+Kw(u??[]),0),d=r.length>1?o(`截至${i}，`,`by ${i}`):o(i,`on ${i}`);return o(`${d}收回了 ${bn(e,l)}（本批次共 ${t} 条记录）：${a}。`,`${l} of ${bn(e,t)} ${l===1?"was":"were"} revoked ${d}: ${a}.`)}function of({batch:e,leaves:t}){let n=Jw(e,ar(t,e.id));return n?c`<p data-taken-back>${n}</p>`:null}var Ro=e=>e==="limited"?o("有限保证","limited assurance"):o("合理保证","reasonable assurance"),lr=([e,t])=>e===t?`${e}`:`${e}–${t}`,nl=e=>e.map(lr).join(o("、",", "));function zt({verdict:e,except:t}){if(e==="reject")return o("否决：不签发任何减排量","Reject: nothing is issued");if(e==="accept")return o("接受","Accept");let n=nl(t);return o(`接受，但剔除记录 ${n}`,`Accept without record ${n}`)}var Ys=({grams:e,points:t})=>Ke(e??"0")+(!t||t==="0"?"":o(` 和 ${k(t)} 积分`,` and ${k(t)} points`)),Xs=e=>e.grams?o(`将签发 ${Ys(e)}。`,` This issues ${Ys(e)}.`):"";async function Gw({index:e}){et(`verdict-${e}.json`,"application/json",await fr(`v1/leaves/${e}/receipt`))}function Yw({time:e,reason:t,records:n,index:r}){let s=n?o(`记录 ${nl(n)}`,`record ${nl(n)}`):o("全部剩余记录","all records that were left"),i=c`<a href=${E("leaf",`${r}`)}>${o(`日志条目 ${r}`,`entry ${r}`)}</a>`;return{name:o("后来收回","Revoked later"),shown:c`${ne(e)}: ${s}, ${pn(t)}, ${i}`,...Je}}function ol({review:e}){let{batch:t}=e,n=Rt(t.leaves);if(t.state==="submitted")return null;let r=n.leaves.find(({leaf:p})=>p.type==="activity.attest"&&p.outcome==="applied");if(n.failed&&n.failed.kind!=="quorum")return c`<${dt} check=${n.failed} />`;if(!r){let p=t.state==="lapsed"?o("本批次已失效：没有人按时核查。","This batch has lapsed: nobody verified it in time."):o("核查结论已记入账本，正在等待成员联署。","The verdict is in the ledger, and waits for the signatures of members.");return c`<p role="status" data-verdict=${t.state}>${p} <${se} is="told" /></p>`}let s=r.body,i=r.leaf.effects.batch??{},a=i.grams||s.verdict==="reject"?{shown:Ys(i),...Je}:{shown:Ys(t),told:t.grams},l=[{name:o("结论","Verdict"),shown:c`<b>${zt(s)}</b>`,...Je},{name:o("核查机构","Verifier"),shown:t.verifier,told:t.verifier},{name:o("时间","Time"),shown:ne(r.leaf.time),...Je},{name:o("保证程度","Assurance"),shown:Ro(s.level),...Je},{name:o("核查方式","Method"),shown:Wn(s),...Je},...s.statement?[{name:o("核查说明","Statement"),shown:c`<pre>${s.statement}</pre>`,...Je}]:[],{name:o("核查报告的哈希","Digest of the report"),shown:c`<code>${s.report}</code>`,...Je},...s.reason?[{name:o("理由","Reason"),shown:s.reason,...Je}]:[],{name:o("签发","Issued"),...a}],d=ar(n.leaves,t.id),m=t.corrections?.live,u={name:o("当前有效","Currently valid"),shown:o(`${k(m??0)} 条记录`,`${k(m??0)} records`),told:m};return l.push(...d.map(Yw),...d.length?[u]:[]),c`<div role="status" data-verdict=${s.verdict}>
    ${d.length>0&&c`<div class="alarm"><${of} batch=${t} leaves=${n.leaves} /></div>`}
    <${vr} facts=${l} proof=${n} />
    <button class="quiet noprint" onClick=${()=>{Gw(r)}}>${o("保存回执","Save the receipt")}</button>
  </div>`}function rl({batch:e,envelope:t,until:n,missing:r,change:s}){let i=`verdict-${e}.json`;return c`<div class="note" role="status" data-handed>
    <p><b>${o("您已签署，但结论还没有记入账本。","You have signed, but the verdict is not in the ledger yet.")}</b></p>
    <p>
      ${o(`还需要 ${r} 位同事签署。请保存文件并发给同事：对方用自己的密钥打开核查台，选择这个文件，最晚 ${ne(n)}。`,`${r} more of you ${r===1?"has":"have"} to sign. Save the file and send it to a colleague, who opens the console with a key of their own and chooses the file there, until ${ne(n)}.`)}
    </p>
    <p class="buttons">
      <button data-save-verdict onClick=${()=>et(i,"application/json",t)}>${o("保存文件","Save the file")}</button>
      <button class="quiet" onClick=${s}>${o("修改结论","Change the verdict")}</button>
    </p>
  </div>`}function rf({verifier:e}){let{isBusy:t,run:n,fault:r}=H(),{value:s}=oe("v1/schemes?limit=500"),i=bt(a=>n(async()=>{let l=Ip(await a.text(),e);_p(l),location.hash=E("verifier",l.body.batch)}));return s?.data.some(({reviewers:a=1})=>a>1)?c`<section>
    <h2>${o("签署同事的结论","Sign a colleague's verdict")}</h2>
    <p>${o("有些机制要求两人签署。请选择同事发给您的文件，先查看，再签署。","Some schemes require two signatures. Choose the file from your colleague, review it, then sign.")}</p>
    <label>${o("结论文件","File of the verdict")} <input name="verdict" type="file" disabled=${t} onChange=${i} /></label>
    ${r}
  </section>`:null}function Xw({digest:e}){let[t,n]=S(""),r=async s=>{let[i]=s.currentTarget.files??[];if(!i)return;let a=await Ge(i)===e;n(a?o(`${i.name} 就是结论所指的报告。`,`${i.name} is the report of this verdict.`):o(`${i.name} 不是结论所指的报告。`,`${i.name} is not the report of this verdict.`))};return c`<div>
    <label>${o("核对核查报告","Compare the report")} <input name="report" type="file" onChange=${r} /></label>
    <p role="status">${t}</p>
  </div>`}function sf({verifier:e,review:t,handed:n,signed:r}){let{batch:s,people:i}=t,{body:a,command:l}=n,{isBusy:d,run:m,fault:u}=H(),[p,f]=S(""),{value:h,problem:g}=F(`try ${l.id}`,()=>e.try(l)),y=i-n.signatures-1,C=()=>{Vp(s.id),r()},T=()=>m(async()=>{let M=e.cosign(n.envelope);if(y>0){f(M);return}await e.send(M),C()});if(p)return c`<${rl} batch=${s.id} envelope=${p} until=${l.not_after} missing=${y} change=${C} />`;let R="statement"in a?a.statement:a.reason;return c`<div class="preview" role="group" aria-label=${o("同事的结论","Your colleague's verdict")}>
    <h3>${o("同事已签署这个结论","Your colleague has signed this verdict")}</h3>
    <p>
      <b>${zt(a)}</b>, ${Ro(a.level)}${o("。",". ")}${Wn(a)}${o("。",".")}
      ${h&&a.verdict!=="reject"&&Xs(h.result)}
    </p>
    ${R&&c`<pre>${R}</pre>`}
    <${Xw} digest=${a.report} />
    <details><summary>${o("查看原文","View raw text")}</summary><pre>${JSON.stringify(JSON.parse(l.text),null,1)}</pre></details>
    ${g&&c`<p class="fault" role="alert">${o(g.detail_zh??g.detail,g.detail)}</p>`}
    <p class="soft">${o("请先查看上面的记录。签署后，结论将永久公开。","Look at the records first. Once signed, the verdict is permanently public.")}</p>
    <p class="buttons">
      <button data-sign disabled=${d||!h} onClick=${T}>
        ${d?o("正在发送…","Sending…"):y>0?o("签署","Sign"):o("签署并发送","Sign and send")}
      </button>
      <button class="quiet" disabled=${d} onClick=${C}>${o("不签署","Do not sign")}</button>
    </p>
    ${u}
  </div>`}var lf=64,Qw=16e3,cf=1e3,af=e=>new TextEncoder().encode(e).length,df=({work:e,looked:t})=>t.sample.filter(({index:n})=>_e(e.notes,n).is).length,mf=({review:e,notes:t})=>e.hasMethod&&or(e.records).every((n,r)=>!n||_e(t,r).is);function Zw({review:e,notes:t}){let n=rr(e,t);return n?.says==="reject"?[o(`抽取的 ${n.draws} 次中有 ${n.wrong} 次是有误的记录，批次中可能还有更多错误：请否决，或查看所有记录。`,`${n.wrong} of ${n.draws} draws were wrong, so more of the batch may be wrong: reject it, or look at every record.`)]:[]}function ev(e,t){let{review:n}=e.work,r=df(e);return n.draw?t?0:e.looked.sample.length-r:Math.min(n.records.length,Ws)-r}function tv(e,t,n){let{review:r,notes:s}=e.work,i=ev(e,t),a=nr(s,"except"),l=r.records.filter(({agrees:u,index:p})=>!u&&!a.includes(p)),d=[];if(r.whyNot&&d.push(o(`贵机构不能核查本批次：${r.whyNot}。`,`You may not verify this batch: ${r.whyNot}.`)),i>0&&d.push(o(`样本中还有 ${i} 条记录没有结论。`,`${i} more records of the sample need a finding.`)),r.draw?.proof===null&&!t&&!mf(e.work)&&d.push(o("没有本批次的抽样密钥，只能否决。","Without the sampling key for this batch you can only reject it.")),n||d.push(o("还没有核查报告。","The report is missing.")),t)return d;r.from>W.now()&&d.push(o(`本批次 ${Se(r.from)} 起才能接受，现在只能否决。`,`This batch can be accepted from ${Se(r.from)}. Until then it can only be rejected.`));let m=[...a,...l.map(({index:u})=>u)].sort((u,p)=>u-p);if(ot(m).length>cf)d.push(o(`有误的记录有 ${k(m.length)} 条，而且太分散，一份结论写不下。请否决批次，由报送方重新报送正确的记录。`,`${k(m.length)} records are wrong, and too scattered for a verdict to name them. Reject the batch, and the provider sends the right records again.`));else if(l.length){let u=l.slice(0,5).map(({index:p})=>p).join(", ");d.push(o(`记录 ${u} 的计算结果不同：请剔除，或否决批次。`,`Record ${u} is computed differently: leave it out, or reject the batch.`))}return d.push(...Zw(e.work)),a.length===r.records.length&&d.push(o("所有记录都被剔除：请否决批次。","Every record is left out: reject the batch instead.")),d}function nv({signing:e,report:t,choose:n}){let r=async i=>{let[a]=i.currentTarget.files??[];a&&n({name:a.name,digest:await Ge(a)})},s=async()=>{let i=tl(e.work,e.looked);n({name:o("工作底稿","working papers"),digest:await Ge(new Blob([i]))})};return c`<div class="report">
    <label>${o("核查报告","Your report")} <input name="report" type="file" onChange=${r} /></label>
    <p>
      ${o("没有单独的报告？","No separate report?")}
      ${" "}<button type="button" class="quiet" data-report="papers" onClick=${()=>{s()}}>
        ${o("保存工作底稿并用作报告","Save the working papers and use them")}
      </button>
    </p>
    ${t&&c`<p>${t.name}: <small>SHA-256 <code>${t.digest}</code></small></p>`}
  </div>`}function ov({signing:e,tried:t,back:n}){let{verifier:r,signed:s,work:i}=e,{isBusy:a,run:l,fault:d}=H(),{body:m,command:u,outcome:p}=t,f=i.review.people-1,[h,g]=S(null);z(()=>h?.focus(),[h]);let y=()=>l(async()=>{let C=r.sign(u);if(f>0){i.change({signed:{envelope:C,until:u.not_after}});return}await r.send(C),s()});return c`<div class="preview" role="group" tabindex="-1" ref=${g} aria-label=${o("将要签署的内容","What you sign")}>
    <h3>${o("将要签署的内容","What you sign")}</h3>
    <p>
      <b>${zt(m)}</b>, ${Ro(m.level)}${o("。",". ")}${Wn(m)}${o("。",".")}
      ${m.verdict!=="reject"&&Xs(p.result)}
    </p>
    <details><summary>${o("查看原文","View raw text")}</summary><pre>${JSON.stringify(JSON.parse(u.text),null,1)}</pre></details>
    <p class="soft">
      ${f>0&&o(`本机制要求 ${f+1} 人签署。您签署后，把文件发给同事。`,`This scheme requires ${f+1} signatures. After signing, send the file to a colleague.`)}
      ${" "}${o("结论将永久公开。","The verdict is permanently public.")}
    </p>
    <p class="buttons">
      <button data-sign onClick=${y} disabled=${a}>
        ${a?o("正在发送…","Sending…"):f>0?o("签署","Sign"):o("签署并发送","Sign and send")}
      </button>
      <button class="quiet" onClick=${n} disabled=${a}>${o("返回修改","Edit")}</button>
    </p>
    ${d}
  </div>`}function sl(e,{looked:t}){let n=ot(e),r=new Set(t.sample.map(({index:s})=>s));return n.length<=cf?n:ot(e.filter(s=>r.has(s)))}function rv(e,t,n){let{review:r,notes:s}=e.work,i=nr(s,"except"),a=t.get("verdict")==="reject",l=a?"reject":i.length?"accept_except":"accept",d=t.get("level"),m={batch:r.batch.id,verdict:l},u=String(t.get("reason")).trim();if(mf(e.work))return{...m,except:sl(i,e),method:"all",draw:null,level:d,statement:u,report:n};if(r.draw&&r.hasMethod){let f=a?[]:ot(i);return{...m,except:f,method:"sample",draw:r.draw.proof,level:d,statement:u,report:n}}if(r.draw){let f=[...i,...nr(s,"fine")].sort((y,C)=>y-C),[h,g]=[sl(i,e),sl(f,e)];return{...m,except:h,looked:g,draw:r.draw.proof,level:d,statement:u,report:n}}let p=a?[]:ot(i);return{...m,except:p,level:d,sampled:df(e),report:n,reason:u||null}}function sv({signing:e}){return e.work.review.draw?c`<label>
    ${o("核查说明：做了什么、发现了什么（公开）","Statement: what you did and found (public)")}
    <textarea name="reason" rows="4" required></textarea>
  </label>`:c`<label>${o("理由（公开，选填）","Reason (public, optional)")} <input name="reason" maxlength=${lf} /></label>`}function uf(e){let{verifier:t,work:n,signed:r}=e,[s,i]=S(!1),[a,l]=S(null),[d,m]=S(null),{isBusy:u,run:p,fault:f}=H(),h=nr(n.notes,"except");z(()=>m(null),[n.notes.findings]);let g=tv(e,s,a),y=D=>{D.preventDefault();let I=new FormData(D.currentTarget);p(async()=>{let $=rv(e,I,a?.digest??"");if("statement"in $&&af($.statement)>Qw)throw new Error(o("核查说明最多约 5,000 个汉字。详细内容请写入报告。","The statement has at most 16,000 characters. The report can say more."));if("reason"in $&&af($.reason??"")>lf)throw new Error(o("理由最多 21 个汉字。详细内容请写入报告。","The reason has at most 64 characters. The report can say more."));let w=t.compose("activity.attest",$,n.review.people>1?Ap:void 0),x=await t.try(w).catch(V=>{throw V.code==="batch_state"&&r(),V});m({command:w,body:$,outcome:x})})},C=[["accept",zt({verdict:h.length?"accept_except":"accept",except:ot(h)})],["reject",zt({verdict:"reject",except:[]})]],{notes:T,change:R,review:M}=n;return T.signed&&T.signed.until>W.now()?c`<${rl} batch=${M.batch.id} ...${T.signed} missing=${M.people-1} change=${()=>R({signed:null})} />`:c`<div>
  ${d&&c`<${ov} signing=${e} tried=${d} back=${()=>m(null)} />`}
  <form class="fields" hidden=${d!==null} onSubmit=${y}>
    <fieldset>
      <legend>${o("结论","Verdict")}</legend>
      ${C.map(([D,I])=>c`<label class="check">
          <input type="radio" name="verdict" value=${D} checked=${s===(D==="reject")}
            onChange=${()=>i(D==="reject")} /> ${I}
        </label>`)}
    </fieldset>
    <label>
      ${o("保证程度","Assurance")}
      <select name="level">
        ${["limited","reasonable"].map(D=>c`<option value=${D}>${Ro(D)}</option>`)}
      </select>
    </label>
    <${sv} signing=${e} />
    <${nv} signing=${e} report=${a} choose=${l} />
    <ul class="missing">${g.map(D=>c`<li>${D}</li>`)}</ul>
    <button disabled=${u||g.length>0}>${o("查看将要签署的内容","Review and sign")}</button>
    ${f}
  </form></div>`}b();var pf=({hasMethod:e})=>c`<p class="alarm" role="status" data-no-draw>
    ${o("贵机构没有本批次报送之前登记的抽样密钥，因此只能否决。否决后，报送方可以马上重新报送。不想否决，就请另一家核查机构来核查。如果还没有登记新的抽样密钥，请先运行 tanji key draw。","Your organisation has no sampling key from before this batch, so you can only reject it. Then the provider can send its records again at once. If you do not want that, another verifier can check it. Run tanji key draw first if you have no new sampling key yet.")}
    ${e&&o("例外：逐条核查全部记录后，无需抽样也可以接受。"," The exception: if you check every record, you can accept it without a sample.")}
  </p>`;function ff({verifier:e,batch:t,problem:n,chosen:r}){let{isBusy:s,run:i,fault:a}=H(),[l,d]=S(""),[m,u]=S("");z(()=>u(l&&o(`${l} 也不是。`,`${l} is not the right one either.`)),[n]);let p=h=>{let[g]=h.currentTarget.files??[];g&&(d(g.name),i(async()=>{e.drawWith(await g.text()),r()}))},f=()=>{e.undrawn.add(t),r()};return c`<section>
    <p><a href=${E("verifier")}>← ${o("核查台","Console")}</a></p>
    <h1>${o("需要另一把抽样密钥","A different sampling key is required")}</h1>
    <p class="alarm" role="alert" data-draw-key>${n.detail}</p>
    <label>${o("抽样密钥文件","Sampling key file")} <input name="draw-key" type="file" disabled=${s} onChange=${p} /></label>
    <p class="soft">${o("它只用来抽取样本。签署仍使用您自己的密钥。","It only draws the sample. You still sign with your own key.")}</p>
    <p role="status">${m}</p>
    <h2>${o("找不到这把密钥？","Is that key lost?")}</h2>
    <p>${o("那么贵机构只能否决本批次，由报送方重新报送。也可以请另一家核查机构来核查。","Then you can only reject this batch, and the provider sends its records again. Or another verifier checks it.")}</p>
    <button class="quiet" data-draw-key-lost onClick=${f}>${o("密钥已丢失，打开批次","It is lost: open the batch")}</button>
    ${a}
  </section>`}b();b();var il=1e3;function gf({batch:e,records:t},n){let r=t.filter(({outcome:d,isGone:m})=>!m&&(d==="counted"||d==="cut")),s=new Set(r.map(({index:d})=>d)),i=n.find(({leaf:d})=>d.type==="activity.attest"&&d.outcome==="applied"),{except:a=[]}=i?.body??{},l=[a,...ar(n,e.id).map(d=>d.records)];for(let d of l){if(!d)return new Set;for(let[m,u]of d)for(let p=m;p<=u;p+=1)s.delete(p)}return s}function hf(e,t){let n=new Set;for(let r of e.split(/[\s,，、;；]+/).filter(Boolean)){let[,s="",i=s]=/^(\d{1,5})(?:[-–—](\d{1,5}))?$/.exec(r)??[];if(!s||Number(i)<Number(s)||Number(i)>t)return null;for(let a=Number(s);a<=Number(i);a+=1)n.add(a)}return[...n].sort((r,s)=>r-s)}var al=e=>ot(e).map(lr).join(", ");function $f(e,t,n){if(!e)return o(`请填写 0 到 ${t} 之间的记录编号，例如 3, 10-14。`,`Enter the numbers of records from 0 to ${t}, such as 3, 10-14.`);let r=e.filter(s=>!n.has(s));if(r.length){let s=al(r);return o(`记录 ${s} 已经不计入，不能收回。`,`Record ${s} no longer counts, so it cannot be revoked.`)}return ot(e).length>il?o(`一次最多 ${il} 段编号，请分几次收回。`,`At most ${il} ranges at once: revoke them in several steps.`):""}b();b();async function iv(e){let t=[];for(let n of await uo(e))for await(let r of n.rows(()=>!0))t.push(r);return t.filter(({cells:n})=>n.some(Boolean))}function av([e,...t],{batch:n,records:r}){let s=u=>e?.cells.findIndex(p=>p.replace("\uFEFF","")===u)??-1,[i,a,l]=[s("batch"),s("record"),s("finding")];if(i<0||a<0)return null;let d=t.filter(({cells:u})=>u[i]===n.id&&(l<0||u[l]==="except")),m=({cells:u})=>/^\d+$/.test(u[a]??"")&&Number(u[a])<r.length;return{records:[...new Set(d.filter(m).map(({cells:u})=>Number(u[a])))].sort((u,p)=>u-p),unclear:[],unknown:d.filter(u=>!m(u)).map(({line:u})=>u)}}function lv(e,{method:t}){let n=new Set;for(let r of e){let s=/^\d{10}(\d{3})?$/.test(r),i=/:\d\d(\.\d+)?(Z|[+-]\d\d:?\d\d)$/.test(r),a=s?Number(r.slice(0,10)):i?Math.floor(Date.parse(r)/1e3):NaN,[,l="",d=""]=/(\d{1,2}):(\d{2})/.exec(r)??[];a?n.add(Ce(a,t).slice(11,16)):l&&n.add(`${l.padStart(2,"0")}:${d}`)}return n}function cv(e,{record:t},{method:n}){let r=i=>zs(e,Ce(i,n),i).length>0,{inputs:s}=Ht(n,t);return r(t.start)&&r(t.end)&&Object.values(s).every(i=>Ks(e,i).length>0)}function dv(e,t){let n=new Map;for(let s of t.records){let i=Ce(s.record.start,t.method).slice(11,16);n.set(i,[...n.get(i)??[],s])}let r={records:[],unclear:[],unknown:[]};for(let{line:s,cells:i}of e){let a=lv(i,t),d=[...a].flatMap(u=>n.get(u)??[]).filter(u=>cv(i,u,t)),[m]=d;d.length===1&&m?r.records.push(m.index):d.length?r.unclear.push(s):a.size&&r.unknown.push(s)}return r.records=[...new Set(r.records)].sort((s,i)=>s-i),r}async function yf(e,t){let n=await iv(e);return av(n,t)??dv(n,t)}var bf=10,cr=e=>kt(q(e.map(({ug:t})=>t)));function ll({review:e,records:t}){let n=t.length-bf;return c`<ul class="rides">
    ${t.slice(0,bf).map(({index:r,record:s,ug:i})=>c`<li>
        <b>${r}</b> <span>${Ce(s.start,e.method)}</span> <span>${kt(i)}</span>
      </li>`)}
    ${n>0&&c`<li class="soft">${o(`另有 ${k(n)} 条`,`and ${k(n)} more`)}</li>`}
  </ul>`}function mv({records:e,unclear:t,unknown:n}){let r=s=>s.slice(0,5).join(o("、",", "))+(s.length>5?"…":"");return[o(`找到 ${e.length} 条记录。`,`${e.length} records found.`),t.length&&o(`第 ${r(t)} 行符合多条记录，没有选入，请自行核实。`,`Line ${r(t)} fits several records, so none was chosen for it.`),n.length&&o(`第 ${r(n)} 行不是本批次的出行。`,`Line ${r(n)} is not a ride of this batch.`)].filter(Boolean).join(o(""," "))}function uv({review:e,text:t,choose:n}){let{isBusy:r,run:s,fault:i}=H(),[a,l]=S(""),d=m=>{let u=m.currentTarget,[p]=u.files??[];p&&s(async()=>{let f=await yf(p,e);n(al(f.records)),l(`${p.name}: ${mv(f)}`)})};return c`<div>
    <label>
      ${o("记录编号","Numbers of the records")}
      <input name="records" value=${t} placeholder="3, 10-14" autocomplete="off"
        onInput=${m=>n(m.currentTarget.value)} />
    </label>
    <label>
      ${o("或从文件中查找出行","Or find the rides in a file")} <input name="rides" type="file" disabled=${r} onChange=${d} />
      <small>
        ${o("rows.csv 或工作底稿的一部分，或带有时间和数值的表格。文件不会上传。","A part of rows.csv or of working papers, or a table with times and amounts. The file stays on this device.")}
      </small>
    </label>
    <p role="status" data-found>${a}</p>
    ${i}
  </div>`}function wf({verifier:e,review:t,counting:n,tried:r,cancel:s}){let[i,a]=S(null),[l,d]=S(""),{isBusy:m,run:u,fault:p}=H(),f=t.records.length-1,h=i?[...n]:hf(l,f),g=i||!l?"":$f(h,f,n),y=g?[]:(h??[]).map(R=>t.records[R]),C=R=>{R.preventDefault();let M=new FormData(R.currentTarget),[D,I,$]=[M.get("reason"),M.has("free"),M.get("evidence")];u(async()=>{let w=$.size?await Ge($):null,x=i?null:ot(y.map(({index:U})=>U)),V={batch:t.batch.id,records:x,reason:D,free:I,evidence:w},O=e.compose("activity.revoke",V),{result:L}=await e.try(O);r({command:O,records:y,isAll:i??!1,reason:D,isFree:I,result:L})})},T=[[!1,o("一部分记录","Some records")],[!0,o(`全部仍计入的 ${k(n.size)} 条记录`,`All ${k(n.size)} records that still count`)]];return c`<form class="fields" data-take-back onSubmit=${C}>
    <fieldset>
      <legend>${o("收回哪些记录","Which records")}</legend>
      ${T.map(([R,M])=>c`<label class="check">
          <input type="radio" name="which" required checked=${i===R} onChange=${()=>a(R)} /> ${M}
        </label>`)}
      ${i===!1&&c`<${uv} review=${t} text=${l} choose=${d} />`}
      ${g&&c`<p class="fault" role="alert">${g}</p>`}
      ${i===!1&&y.length>0&&c`<p>${o(`已选 ${k(y.length)} 条，${cr(y)}：`,`${k(y.length)} chosen, ${cr(y)}:`)}</p>
        <${ll} review=${t} records=${y} />`}
    </fieldset>
    <label>
      ${o("理由（公开）","Reason (public)")}
      <select name="reason" required>
        <option value="">${o("请选择","Choose one")}</option>
        ${nf.map(R=>c`<option value=${R}>${pn(R)}</option>`)}
      </select>
    </label>
    <label class="check">
      <input name="free" type="checkbox" />
      ${o("允许更正后的批次重新报送这些出行。出行属实、只是报送有误时选择。","A corrected batch may report these rides again. Choose this if they happened and were only reported wrongly.")}
    </label>
    <label>
      ${o("依据文件（选填）","Evidence (optional)")} <input name="evidence" type="file" />
      <small>${o("账本只记录它的哈希，原件请自行留存。","The ledger gets only its digest. Keep the file.")}</small>
    </label>
    <p class="buttons">
      <button disabled=${m||!y.length}>${o("预览结果","Preview")}</button>
      <button type="button" class="quiet" onClick=${s}>${o("取消","Cancel")}</button>
    </p>
    ${p}
  </form>`}function vf({result:e,records:t},n){let{reversed:r,points_revoked:s,owed:i}=e,a=r===void 0?o(`这些记录一共 ${cr(t)}。`,`These records gave ${cr(t)} in all.`):o(`从持有人和缓冲储备中收回 ${Ke(r)}${s&&s!=="0"?` 和 ${k(s)} 积分`:""}。`,`${Ke(r)}${s&&s!=="0"?` and ${k(s)} points`:""} are taken from holders and the buffer.`),l=i&&i!=="0"?o(`持有人已经用掉了一部分，因此${n}欠 ${Ke(i)}。`,`Holders have spent some of it, so ${n} then owes ${Ke(i)}.`):"";return[a,l].filter(Boolean)}function pv({verifier:e,review:t,tried:n,done:r,back:s}){let{isBusy:i,run:a,fault:l}=H(),[d,m]=S(""),[u,p]=S(null);z(()=>u?.focus(),[u]);let{batch:f,method:h}=t,{command:g,records:y,isAll:C,reason:T,isFree:R}=n,M=_(be().get(f.provider),f.provider),D=bn(f.methodology,y.length),I=()=>a(async()=>{let{result:$}=await e.send(e.sign(g));r([o(`已收回${D}。`,`Revoked: ${D}.`),...vf({...n,result:$},M)].join(o(""," ")))});return c`<div class="preview danger" role="group" tabindex="-1" ref=${p} aria-label=${o("将要收回的内容","Revocation summary")}>
    <h3>${C?o(`收回整批：${D}`,`Revoke the whole batch: ${D}`):o(`收回 ${D}`,`Revoke ${D}`)}</h3>
    <p>${_(h.title)} · ${on(f)} · ${M}</p>
    <${ll} review=${t} records=${y} />
    ${vf(n,M).map($=>c`<p>${$}</p>`)}
    <p>
      ${o(`公开的理由：${pn(T)}。`,`The public reason: ${pn(T)}.`)}
      ${" "}${R?o("更正后的批次可以重新报送这些出行。","A corrected batch can report these rides again."):o("这些出行不能重新报送。","Nobody can report these rides again.")}
    </p>
    <p><b>${o("收回后不能撤销，并永久公开。","This cannot be undone, and is permanently public.")}</b></p>
    <label>
      ${o(`请输入要收回的条数（${y.length}）以确认`,`To confirm, type how many records that is: ${y.length}`)}
      ${" "}<input name="confirm" inputmode="numeric" autocomplete="off" value=${d}
        onInput=${$=>m($.currentTarget.value)} />
    </label>
    <details><summary>${o("查看原文","View raw text")}</summary><pre>${JSON.stringify(JSON.parse(g.text),null,1)}</pre></details>
    <p class="buttons">
      <button data-revoke onClick=${I} disabled=${i||d.trim()!==`${y.length}`}>
        ${i?o("正在发送…","Sending…"):o("签署并收回","Sign and revoke")}
      </button>
      <button class="quiet" onClick=${s} disabled=${i}>${o("返回修改","Edit")}</button>
    </p>
    ${l}
  </div>`}function fv({proof:e,done:t,...n}){let[r,s]=S(!1),[i,a]=S(null),l=gf(n.review,e.leaves),d=m=>{a(null),s(!1),t(m)};return l.size?r?c`<div>
    ${i&&c`<${pv} ...${n} tried=${i} done=${d} back=${()=>a(null)} />`}
    <div hidden=${i!==null}>
      <${wf} ...${n} counting=${l} tried=${a} cancel=${()=>s(!1)} />
    </div>
  </div>`:c`<p>${o("签发后发现错误？可以收回整批，或其中一部分记录。","Found an error after issuance? You can revoke the whole batch, or some of its records.")}</p>
      <button class="quiet" data-open-revoke onClick=${()=>s(!0)}>${o("收回记录…","Revoke records…")}</button>`:null}function kf({signed:e,...t}){let{verifier:n,review:{batch:r}}=t,[s,i]=S(""),a=Rt(r.leaves),l=be();if(r.state!=="issued"&&r.state!=="revoked")return null;let d=h=>{i(h),e()},m=h=>_(l.get(h??""),h??""),[u,p]=[m(r.verifier),m(r.provider)],f=r.verifier===n.member;return c`<section>
    <h2>${o("收回","Revoke")}</h2>
    ${s&&c`<p class="note" role="status" data-revoked>${s}</p>`}
    ${f&&a.isDone&&c`<${fv} ...${t} proof=${a} done=${d} />`}
    ${!f&&c`<p>${o(`只有${u}、${p}和登记机构可以收回本批次。`,`Only ${u}, ${p} and the registrar can revoke this batch.`)}</p>`}
  </section>`}function gv({reduction_ug:e},t){if(e===void 0)return[];let n=o(`报送方签署的总量 ${xe(e,6,3)} g，重新计算得 ${xe(t,6,3)} g`,`The provider signed ${xe(e,6,3)} g in all, recomputed ${xe(t,6,3)} g`);return[{isGood:String(t)===e,text:n}]}function hv({draw:e}){return e?e.proof?o("样本由贵机构的密钥抽取，无法人为挑选","The key of your organisation drew the sample, and nobody can choose it"):o("样本不是用本批次的抽样密钥抽取的，不能作为接受的依据","The sample was not drawn with the sampling key for this batch, so you cannot accept the batch with it"):o("样本由账本在报送之后抽取","The ledger drew the sample after the submission")}function $v(e){let{records:t,header:n,method:r,draw:s}=e,i=t.filter(({agrees:l})=>!l).length,a=q(t.map(({computed:l})=>l.micrograms));return[{isGood:!0,text:o("记录与报送方的签名一致","The records match the provider's signature")},{isGood:!0,text:o("方法学和因子集与签署时相同","Methodology and factors match the provider's signature")},...e.batch.method==="program"?[]:[{isGood:s?.proof!==null,text:hv(e)}],{isGood:!0,text:o(`本页的计算符合方法学的 ${r.vectors.length} 个算例`,`This page reproduces the ${r.vectors.length} examples in the methodology`)},{isGood:!i,text:o(`重新计算了 ${k(t.length)} 条记录，${k(i)} 条不同`,`${k(t.length)} records recomputed, ${k(i)} differ`)},...gv(n,a)]}var yv=({review:e})=>c`<section>
    <h2>${o("本浏览器已经核对","Checked by this browser")}</h2>
    <ul class="checks">
      ${$v(e).map(({text:t,isGood:n})=>{let r=n?"checked":"wrong";return c`<li data-fact data-mark=${r}><${se} is=${r} /> <span>${t}</span></li>`})}
    </ul>
  </section>`;function bv(e,t){let{records:n,sample:r}=e,{drawn:s,others:i}=t,a=rr(e,t)?.sample??Op(r,n.length,s),l=n.filter(({agrees:d,index:m})=>!a.includes(m)&&(!d||i.includes(m)));return{sample:a.map(d=>n[d]),others:l}}function wv(e,t,n){let r={...n,findings:Ka(e)},{body:s}=e;if(!("method"in s)||s.method==="program"||s.verdict==="reject")return r;let i=s.method==="all"?t.records.map(({index:a})=>a):rr(t,r)?.sample;return{...n,findings:Ka(e,i)}}function vv({work:e}){let{review:t,notes:n,change:r}=e,s=t.records.length-1,i=a=>{a.preventDefault();let l=a.currentTarget,d=Number(new FormData(l).get("record"));r({others:[...new Set([...n.others,d])]}),l.reset()};return n.drawn>s?null:c`<form class="more" onSubmit=${i}>
    ${!t.draw&&c`<button type="button" class="quiet" onClick=${()=>r({drawn:n.drawn+10})}>${o("再抽 10 条","Draw 10 more")}</button>`}
    <label>${o("查看其他记录","See another record")} <input name="record" type="number" required min="0" max=${s} /></label>
    <button class="quiet">${o("显示","Show")}</button>
  </form>`}function kv({work:e,records:t}){let n=t.filter(s=>!_e(e.notes,s.index).is&&zp(e,s));return!n.length||!e.isOpen?null:c`<button class="quiet" data-mark-agreeing onClick=${()=>{e.change(s=>{let i=n.map(({index:a})=>[a,{..._e(s,a),is:"fine",at:Date.now()}]);return{findings:{...s.findings,...Object.fromEntries(i)}}})}}>
    ${o(`将各项都一致的 ${n.length} 条标为无误`,`Mark the ${n.length} fully matching records as correct`)}
  </button>`}function xv({notes:e,change:t}){let[n,r]=S(""),s=i=>{let a=i.currentTarget,l=a.checked,d=t({isKept:l});a.checked=d,r(l&&!d?o("此浏览器不允许保存数据。","This browser stores nothing."):"")};return c`<div>
    <label class="check">
      <input type="checkbox" name="keep-notes" checked=${e.isKept} onChange=${s} />
      ${o("在此浏览器中保存核查进度，否则关闭页面后进度将丢失。","Keep my work in this browser. Otherwise it is lost when the page closes.")}
    </label>
    <p role="alert">${n}</p>
  </div>`}function Sv({draw:e}){if(!e?.earlier.length)return null;let t=ot(e.earlier).map(lr).join(o("、",", "));return c`<p class="alarm">
    ${o(`记录 ${t} 曾在此前批次的样本中，需要再次查看。`,`Record ${t} was in the sample of an earlier batch, and has to be looked at again.`)}
  </p>`}function Tv(){for(let e of document.querySelectorAll("details.record"))e.open=!0}function Cv({work:e,looked:t}){let n=Mo(()=>[...mp(e.review.records)],[e.review]),r=new Map([...n.map(([a,l])=>[l,a]),...n]),s=a=>a.map(l=>c`<${ef} key=${l.index} work=${e} reviewed=${l} twin=${r.get(l.index)} />`),i=t.sample.filter(({index:a})=>_e(e.notes,a).is).length;return c`<section>
    <h2>${o("样本","The sample")} ${(e.isOpen||i>0)&&c`<small>${o(`${i} / ${t.sample.length} 已有结论`,`${i} of ${t.sample.length} done`)}</small>`}</h2>
    ${e.isOpen&&c`<${xv} ...${e} />`}
    <${up} doubles=${n} />
    <${Sv} ...${e.review} />
    <p><button class="quiet" onClick=${Tv}>${o("全部展开","Expand all")}</button></p>
    ${s(t.sample)}
    <${kv} work=${e} records=${t.sample.filter(({index:a})=>!r.has(a))} />
    ${t.others.length>0&&c`<h3>${o("样本之外","Outside the sample")}</h3>`}
    ${s(t.others)}
    <${vv} work=${e} />
  </section>`}function Ov({verifier:e,review:t,signed:n}){let{batch:r,method:s}=t,i=be(),[a,l]=jp(r.id),[d,m]=S([]),u=r.state==="submitted",p=u?qs(r.id):null,f=p?wv(p,t,a):a,h=bv(t,f),g=[...h.sample,...h.others].map(({index:R})=>R),y=d.findLast(({name:R})=>Gs(R,f.rows));z(()=>{y&&Gp(y,f.rows,g).then(R=>l({source:R}))},[y,f.rows,g.join()]);let C={review:t,notes:f,change:l,isOpen:u&&!p&&!f.signed},T=c`<section>
    <h2>${o("结论","Verdict")}</h2>
    ${p?c`<${sf} verifier=${e} review=${t} handed=${p} signed=${n} />`:u?c`<${uf} verifier=${e} work=${C} looked=${h} signed=${n} />`:c`<${ol} review=${t} />`}
  </section>`;return c`<div class="batch">
    <p><a href=${E("verifier")}>← ${o("核查台","Console")}</a></p>
    <h1>${_(s.title)}</h1>
    <p>
      ${on(r)} · ${xr("members",r.provider,i)} · ${k(r.count)} ${o("条记录","records")} · ${xe(r.counted_ug,6,0)} g
      ${u&&c` · ${o("核查截止","due")} ${Ya(t.until)}`}
      ${u&&!t.whyNot&&To(t)&&c` · ${To(t)}`}
      ${" · "}<a href=${E("batches",r.id)}>${o("公开页面","public page")}</a>
    </p>
    ${u&&t.whyNot&&c`<p class="alarm" role="status">${To(t)}</p>`}
    ${u&&!t.whyNot&&!p&&t.draw?.proof===null&&c`<${pf} ...${t} />`}
    <${$c} batch=${r} />
    ${!u&&T}
    <${kf} verifier=${e} review=${t} signed=${n} />
    <${yv} review=${t} />
    <${Yp} review=${t} notes=${f} change=${l} keep=${R=>m(M=>[...M,R])} />
    <${Cv} work=${C} looked=${h} />
    <${dp} verifier=${e} review=${t} />
    ${u&&T}
    <${Jp} work=${C} looked=${h} verdict=${c`<${ol} review=${t} />`} />
  </div>`}var Rv=({id:e,problem:t})=>c`<div>
    <p><a href=${E("verifier")}>← ${o("核查台","Console")}</a></p>
    <h1>${o("贵机构不能查看本批次的记录","Your organisation may not read these records")}</h1>
    <p>
      ${o("批次有了结论之后，只有出具结论的核查机构、报送方和登记机构可以收回本批次。核查机构只能在更正期内查看自己核查过的记录。","After a verdict, only its verifier, the provider and the registrar can revoke this batch. That verifier can read the records as long as they can be corrected.")}
    </p>
    <p class="soft">${o(t.detail_zh??"",t.detail)}</p>
    <p class="buttons"><a class="button quiet" href=${E("batches",e)}>${o("公开页面","Public page")}</a></p>
  </div>`;function xf({verifier:e,id:t}){let[n,r]=S(0),s=()=>r(d=>d+1),{value:i,check:a,problem:l}=F(`review ${t}`,()=>qp(e,t),n);return i?c`<${Ov} verifier=${e} review=${i} signed=${s} />`:l?.code==="draw_key"?c`<${ff} verifier=${e} batch=${t} problem=${l} chosen=${s} />`:l?.status===403?c`<${Rv} id=${t} problem=${l} />`:c`<div>
    <h1>${o("批次","Batch")} <code>${t}</code></h1>
    ${a&&c`<${dt} check=${a} />`}
    ${l&&c`<${Z} problem=${l} />`}
    ${a||l?c`<p class="buttons">
          <button onClick=${s}>${o("重试","Try again")}</button>
          <a class="button quiet" href=${E("batches",t)}>${o("公开页面","Public page")}</a>
        </p>`:X()}
  </div>`}b();var Sf=864e5,Pv=500,cl=7,Tf=400;async function jv(e,t,n){let r=ze(e),s=[];for(let i="";i!==null;){let a=await le(Gt("v1/activities",{from:r,to:r+t*Sf,cursor:i,limit:Pv}));s.push(...a.data),i=a.next}return s.filter(({verifier:i,header:a})=>{let[l,d]=[a?.period_start??0,a?.period_end??0];return i===n.member&&l*1e3<r+Sf&&d*1e3>=r})}function Av({batches:e}){let t=be();return e.length?c`<ol class="due" data-found-batches>
    ${e.map(n=>c`<li>
        <a href=${E("verifier",n.id)}>${on(n)}: ${bn(n.methodology,n.count)}</a>
        <span>${oc(n.state)}</span>
        <small>${_(t.get(n.provider),n.provider)} · ${nc(n.grams)} · <code>${n.id}</code></small>
      </li>`)}
  </ol>`:c`<p class="empty">${o("没有找到贵机构核查过的批次。","No batch that you verified was found.")}</p>`}function Cf({verifier:e}){let[t,n]=S(null),{isBusy:r,run:s,fault:i}=H(),a=async(d,m)=>n({batches:await jv(d,m,e),date:d,days:m}),l=d=>{let m=Ae(d),[u,p]=[m("batch"),m("day")],[f]=/[0-9a-f]{32}/.exec(u.toLowerCase())??[];f?location.hash=E("verifier",f):s(async()=>{if(u)throw new Error(o("批次编号有 32 位。","The number of a batch has 32 digits."));if(!p)throw new Error(o("请填写批次编号，或选择出行的日期。","Enter the number of the batch, or the day of the rides."));await a(p,cl)})};return c`<section>
    <h2>${o("查找已核查的批次","Find a batch that you verified")}</h2>
    <p>${o("可以再次查看，或收回有误的记录。","Look at it again, or revoke records that were wrong.")}</p>
    <form class="find" data-find onSubmit=${l}>
      <label>${o("批次编号","Number of the batch")} <input name="batch" autocomplete="off" spellcheck=${!1} /></label>
      <label>${o("或出行日期","or day of the rides")} <input name="day" type="date" /></label>
      <button class="quiet" disabled=${r}>${o("查找","Find")}</button>
    </form>
    ${i}
    ${t&&c`<${Av} batches=${t.batches} />`}
    ${t&&t.days<Tf&&c`<button class="quiet" data-find-later disabled=${r} onClick=${()=>s(()=>a(t.date,Tf))}>
      ${o(`也查找 ${cl} 天以后报送的批次`,`Also look at what was reported more than ${cl} days later`)}
    </button>`}
  </section>`}b();b();var Kt=({batch:e,index:t})=>`${e}/${t}`;async function Rf(e,t){let n=new Map;async function r(a,l){return n.has(a)||n.set(a,await l()),n.get(a)}let s=async a=>{let{record:l,outcome:d="",ug:m="0",later:u}=await e.read(`/v1/records/${Kt(a)}`),p=await r(a.batch,()=>e.read(`/v1/activities/${a.batch}`)),f=await r(`method ${p.methodology}`,()=>en("methodologies",p.methodology)),h=await r(`factors ${p.factors}`,()=>en("factors",p.factors));return{provider:p.provider,method:f.json,factors:h.json,record:l,outcome:d,ug:BigInt(m),isGone:!!u}},i=[];for(let a of t){let l=await s(a).catch(d=>{if(d.problem?.status===403||d.problem?.status===410)return null;throw d});i.push({...a,read:l})}return i}async function Pf(e,t,n){let{numbers:r,rows:s}=structuredClone(n),i=new Set(t.map(({batch:a})=>a));for(let a of e){let l=0;if(/^\s*\{/.test(await a.slice(0,100).text())){let{batch:d="",data:m=[]}=await new Response(a).json().catch(()=>({}));for(let{index:u,number:p}of i.has(d)?m:[])r[Kt({batch:d,index:u})]=String(p??""),l+=1}else for(let d of i)for(let[m,u]of Object.entries(await es(a,d)??{}))s[`${d}/${m}`]=u,l+=1;if(!l)throw new He({status:400,code:"file",detail:o(`${a.name} 中没有样本批次的记录。`,`${a.name} has no row of a sampled batch.`)})}return{numbers:r,rows:s}}function jf(e,{numbers:t}){let n=(r,s)=>({name:r,plain:({read:i})=>i&&s(i)});return[{name:"batch",plain:({batch:r})=>r},{name:"record",plain:({index:r})=>r},{name:"draws",plain:({draws:r})=>r},n("provider",({provider:r})=>r),{name:"ride",plain:r=>t[Kt(r)]??""},n("tag",({record:r})=>r.tag),n("start",({record:r,method:s})=>Ce(r.start,s)),n("end",({record:r,method:s})=>Ce(r.end,s)),n("inputs",({record:r,method:s})=>{let{inputs:i,keys:a}=Ht(s,r);return Object.entries({...i,...a}).map(l=>l.join("=")).join(" ")}),n("ledger_ug",({ug:r})=>String(r)),{name:"finding",plain:r=>e[Kt(r)]?.is??""},{name:"note",plain:r=>e[Kt(r)]?.note??""}]}var Of=()=>[["fine",o("无误","Correct")],["wrong",o("有误","Wrong")],["unchecked",o("无法核查","Cannot be checked")]];function Af({sampled:e,provided:t,findings:n,change:r}){let[s,i]=S(!1),{batch:a,index:l,read:d}=e,m=Kt(e),{is:u="",note:p=""}=n[m]??{},f=d?sr(d,d,t.rows[m],void 0):[];return c`<details class="record" data-record=${m} data-finding=${u||"open"}
    onToggle=${h=>i(h.currentTarget.open)}>
    <summary>
      <code>${gt(a)}/${l}</code>
      <span>${d?`${d.provider} · ${Ce(d.record.start,d.method)} · ${kt(d.ug)}`:o("已清除，或已过更正期","erased, or past its correction period")}</span>
      ${t.numbers[m]&&c`<code>${t.numbers[m]}</code>`}
      ${f.some(({listed:h,isSame:g})=>h!==null&&!g)&&c`<span class="tag bad">${o("与报送方的清单不同","differs from the provider's list")}</span>`}
      ${d?.isGone&&c`<span class="tag">${o("已收回或已更正","revoked or replaced")}</span>`}
      <span class="tag ${{fine:"good",wrong:"bad",unchecked:"","":""}[u]}">${Of().find(([h])=>h===u)?.[1]??o("待核查","Pending")}</span>
    </summary>
    ${s&&c`<div class="inside">
      <dl class="cells">
        ${f.map(h=>c`<div><dt>${h.name}</dt><dd>
          ${gt(h.recorded)} ${h.listed!==null&&!h.isSame&&c`<span class="tag bad">≠ ${gt(h.listed)}</span>`}
        </dd></div>`)}
      </dl>
      ${d&&c`<${Hs} review=${d} reviewed=${d} />`}
      <fieldset class="judge" disabled=${!r}>
        <legend>${o("核查结果","Finding")}</legend>
        ${Of().map(([h,g])=>c`<label>
          <input type="radio" name=${m} value=${h} checked=${u===h} onChange=${()=>r?.({[m]:{is:h,note:p}})} /> ${g}
        </label>`)}
        <label class="note-field">
          ${o("备注","Note")}
          <input value=${p} onInput=${h=>r?.({[m]:{is:u,note:h.currentTarget.value}})} />
        </label>
      </fieldset>
      ${u==="wrong"&&d&&!d.isGone&&c`<p><a data-revoke-in href=${E("verifier",a)}>${o(`到该批次中收回记录 ${l}`,`Revoke record ${l} in its batch`)}</a></p>`}
    </div>`}
  </details>`}var Mf=new WeakMap;async function If(e,t,n){let s={headers:{Authorization:`Bearer ${t}`,...n&&{"Content-Type":"application/json"}},cache:"no-store",...n&&{method:"POST",body:JSON.stringify(n)}},i=await fetch(new URL(e,de()),s).catch(()=>null),a=await i?.json().catch(()=>null);if(i?.ok&&a)return a;let l=a??{},d=o("网关没有响应。请确认它的 origins 设置包含本页的地址。","The gateway does not answer. Check that its setting origins has this page's address.");throw new He({status:i?.status??0,code:l.code??"no_answer",detail:lo(l)||d})}var _f=()=>oe("v1/ledger").value?.gateways?.verifier;function dl(){let e=Date.parse(`${ue(W.now()).slice(0,7)}-01`);return new Date(e-1).toISOString().slice(0,7)}function Vf(){return _f()?c`<section>
    <h2>${o("月度抽样","Monthly sample")}</h2>
    <p>${o("网关每天签署的批次未经人工查看。每月 20 日前须核查上月的样本。","No person sees the batches that the gateway signs. Check last month's sample before the 20th.")}</p>
    <a class="button quiet" data-month href=${E("verifier","samples",dl())}>${De(dl())}</a>
  </section>`:null}function Mv({month:e,ask:t,changed:n}){let{isBusy:r,run:s,fault:i}=H();if(!e.result)return null;let{checked:a,wrong:l,report:d}=e.result;return c`<section data-result>
    <h2>${o("已提交的结果","Reported result")}</h2>
    <p>
      ${o(`核查 ${a} 条，错误 ${l.length} 条。工作底稿的 SHA-256：`,`${a} records checked, ${l.length} wrong. SHA-256 of the working papers: `)}
      <code>${d}</code>
    </p>
    ${e.stops&&c`<p class="alarm">${o("程序已暂停签署。请收回错误记录并查明原因，然后解除暂停。","The program has stopped signing. Revoke the wrong records and find the cause, then lift the stop.")}</p>
      <button data-lift disabled=${r} onClick=${()=>s(()=>t({lift:!0}).then(n))}>${o("解除暂停","Resume signing")}</button>`}
    ${i}
  </section>`}function Iv({verifier:e,month:t,records:n,ask:r,changed:s}){let i=`sample ${e.ledger} ${t.month}`,[a,l]=S(()=>at(i)??{}),[d,m]=S({numbers:{},rows:{}}),{isBusy:u,run:p,fault:f}=H(),{result:h}=t,g={};for(let I of n){let $=Kt(I),w=h&&(h.wrong.includes($)?"wrong":h.unchecked.includes($)?"unchecked":"fine");g[$]={is:w??a[$]?.is??(I.read?"":"unchecked"),note:a[$]?.note??""}}let y=I=>Object.keys(g).filter($=>g[$]?.is===I),C=I=>l($=>(je(i,JSON.stringify({...$,...I})),{...$,...I})),T=I=>{let $=[...I.currentTarget.files??[]];p(async()=>m(await Pf($,n,d)))},R=()=>{let I=Tr(jf(g,d),n);return et(`sample-${t.month}.csv`,"text/csv",I),I},M=()=>p(async()=>{await r({wrong:y("wrong"),unchecked:y("unchecked"),report:Yt(R())}),s()}),D=n.length-y("").length;return c`<section>
    <h2>${o("样本","The sample")} <small>${o(`${D} / ${n.length} 已有结论`,`${D} of ${n.length} done`)}</small></h2>
    <p>
      ${o("请把每条记录与报送方的原始数据比对。报送方网关的 GET /v1/rows/{batch} 给出每条记录的行程编号。核查结果保存在此浏览器中。","Compare each record with the provider's source data. GET /v1/rows/{batch} of the provider's gateway names the ride of each record. Your findings stay in this browser.")}
    </p>
    <p><label>${o("这些应答或 rows.csv","Those responses, or rows.csv")} <input name="provided" type="file" multiple onChange=${T} /></label></p>
    ${n.map(I=>c`<${Af} key=${Kt(I)} sampled=${I} provided=${d}
      findings=${g} change=${h?null:C} />`)}
    ${!h&&c`<p>${o("结果提交后不能更改，此后的每份核查声明都会公开引用。请保存同时下载的工作底稿。","The result cannot be changed, and every later statement quotes it in public. Keep the working papers that are saved with it.")}</p>`}
    <p class="buttons">
      ${!h&&c`<button data-report disabled=${u||D<n.length} onClick=${M}>
        ${o(`提交结果：错误 ${y("wrong").length} 条`,`Report the result: ${y("wrong").length} wrong`)}
      </button>`}
      <button class="quiet" data-save="papers" onClick=${R}>${o("导出 CSV","Save as CSV")}</button>
    </p>
    ${f}
  </section>`}function _v({verifier:e,name:t,ask:n}){let[r,s]=S(0),i=()=>s(p=>p+1),{value:a,problem:l}=F(`sample ${t}`,async()=>{let p=await n();return{month:p,records:await Rf(e,p.records)}},r);if(l)return c`<div><${Z} problem=${l} /><button onClick=${i}>${o("重试","Try again")}</button></div>`;if(!a)return X();let{month:d,records:m}=a,u=d.open_months.filter(p=>p!==t);return c`<div>
    <p>
      ${o(`程序签署了 ${k(d.batches)} 个批次，共 ${Ke(d.grams)}。`,`The program signed ${k(d.batches)} batches with ${Ke(d.grams)}.`)}
      ${!d.final&&o("样本在该月结束后抽取。"," The sample is drawn when the month has ended.")}
    </p>
    ${u.length>0&&c`<p>${o("其他未完成的月份：","Other open months:")}
      ${u.map(p=>c` <a href=${E("verifier","samples",p)}>${De(p)}</a>`)}</p>`}
    <${Mv} month=${d} ask=${n} changed=${i} />
    ${d.final&&d.batches>0&&c`<${Iv} key=${t} ...${{verifier:e,month:d,records:m,ask:n,changed:i}} />`}
  </div>`}function Df({verifier:e,name:t}){let n=t&&/^\d{4}-(0[1-9]|1[0-2])$/.test(t)?t:dl(),r=_f(),[s,i]=S(Mf.get(e)),{isBusy:a,run:l,fault:d}=H(),m=`${r}/v1/samples/${n}`,u=p=>{let f=Ae(p)("key");l(async()=>{await If(m,f),Mf.set(e,f),i(f)})};return c`<div>
    <p><a href=${E("verifier")}>← ${o("核查台","Console")}</a></p>
    <h1>${o("月度抽样","Monthly sample")} · ${De(n)}</h1>
    ${!r&&c`<p class="soft">${o("需要节点设置 api.gateways.verifier。","This needs the node setting api.gateways.verifier.")}</p>`}
    ${r&&s&&c`<${_v} verifier=${e} name=${n} ask=${p=>If(m,s,p)} />`}
    ${r&&!s&&c`<form class="fields" data-open="samples" onSubmit=${u}>
      <label>
        ${o("具有 samples 权限的 API 密钥","API key with the scope samples")}
        <input name="key" type="password" required pattern="\\s*[!-~]+\\s*" autocomplete="off" />
        <small>${o("只发送给 ","It is sent only to ")}<code>${r}</code></small>
      </label>
      <button disabled=${a}>${o("打开样本","Open the sample")}</button>
      ${d}
    </form>`}
  </div>`}b();b();var Vv=36e5,ml="verifier",fn=e=>{throw new He({status:400,code:"key",detail:e})};function Nf(e){let[t=""]=/-----BEGIN[^]+?-----END [A-Z ]+-----/.exec(e)??[],[n]=/\btm1\.[\w-]+\.[\w-]+/.exec(e)??[],r=Ef(t);return n?{secret:r,token:n}:fn(o("没有找到令牌。令牌以 tm1. 开头，由节点的运营方用 tanjid token add 生成。","There is no token. It begins with tm1. The operator of this node makes one with tanjid token add."))}async function Dv(e){let t=await re(`/v1/keys/${e.id}`).catch(n=>{if(n.problem.status!==404)throw n;return fn(o("该密钥未在账本中登记。","This key is not registered in the ledger."))});return t.until&&t.until<=W.now()&&fn(o("这个密钥已经失效。","This key is no longer valid.")),t.purposes.includes("command")||fn(o(`${t.owner} 的这个密钥不能签署核查结论。`,`This key of ${t.owner} may not sign verdicts.`)),t.owner}function Nv({member:e,roles:t}){let n=W.now(),r=t.filter(({role:s,from:i,until:a})=>s==="verifier"&&(i??0)<=n&&(!a||n<a));return r.length||fn(o(`${e} 不是核查机构。`,`${e} is not a verifier.`)),r.flatMap(({scope:s})=>s)}async function Ev(e,t){await re(`/v1/accounts/${e}`,t).catch(n=>{let{status:r}=n.problem;throw r===403&&fn(o(`这个令牌不属于 ${e}。`,`This is not a token of ${e}.`)),r===401&&fn(o("本节点无法识别该令牌。令牌仅在生成它的节点上有效。","This node does not know the token. A token is valid only at the node that made it.")),n})}function Lv(e){let{type:t,body:n}=JSON.parse(Ft(e)??"{}");return`/v1/activities/${n.batch}/${t==="activity.attest"?"attest":"revoke"}`}function Ef(e){return xn(e)??fn(o("没有找到密钥。密钥文件以 -----BEGIN PRIVATE KEY----- 开头。","There is no key. A key file begins with -----BEGIN PRIVATE KEY-----."))}async function Lf({secret:e,token:t}){let n=Vt(e),r=await Dv(n),{name:s,keys:i,...a}=await re(`/v1/members/${r}`),l=Nv({name:s,keys:i,...a}),d={Authorization:`Bearer ${t}`,"Tanji-Purpose":"verification"};await Ev(r,d);let{ledger:m}=await re("/v1/ledger"),u=e,p=(f,h,g={})=>W.call(`${Lv(f)}?${h}`,{"Content-Type":"application/json",...g},f);return{ledger:m,member:r,name:s,key:n.id,keys:i,methodologies:l,undrawn:new Set,read:f=>re(f,d),readLines:async f=>(await Jt(f.slice(1),"application/x-ndjson",d)).text(),draw:(f,h)=>kp(u,m,f,h),drawWith:f=>u=Ef(f),compose:(f,h,g=Vv)=>Ee(m,f,h,g),try:f=>p(Le(f,null),"dry_run=true",d),sign:f=>Le(f,n),cosign:f=>co(f,n),send:async f=>(await p(f,"dry_run=true"),p(f,"until=certified"))}}var Nn=null;function Fv(){let e=at(ml),t=rt(e?.secret??"");return e&&Ol(t,32)?{secret:t,token:e.token}:null}async function Ff(){let e=Fv();return!Nn&&e&&(Nn=Lf(e)),Nn?.catch(()=>Nn=null),{verifier:await Nn}}async function Bf(e,t){let n=Lf(e);await n;let{secret:r,token:s}=e;t&&je(ml,JSON.stringify({secret:Te(r),token:s})),Nn=n}function Wf(){Nn=null,je(ml,null)}var Bv=1e4;async function Wv(e){let t=[...e.getAll("file")].filter(r=>r instanceof File&&r.size<Bv);return[...await Promise.all(t.map(r=>r.text())),String(e.get("text"))].join(`
`)}function qv(){let{value:e}=oe("v1/ledger");return e?.demo?c`<p class="note">
    ${o("这是演示账本：","This is a demo: ")}<code>tanjid demo --keep ${o("文件夹","FOLDER")}</code>
    ${o(" 把核查机构的密钥和令牌写入 keys/verico.key 和 keys/verico.token。"," writes key and token of a verifier into keys/verico.key and keys/verico.token.")}
  </p>`:null}function qf({opened:e}){let{isBusy:t,run:n,fault:r}=H(),s=i=>{i.preventDefault();let a=new FormData(i.currentTarget);n(async()=>{await Bf(Nf(await Wv(a)),a.has("keep")),e()})};return c`<section>
    <h1>${o("核查台","Verifier console")}</h1>
    <p>
      ${o("供核查机构使用：查看等待核查的批次，对照样本，签署结论。密钥留在此浏览器中，只有签名会发送出去。请使用您信任的运营方的节点：页面是由节点提供的。","Review pending batches, check their samples and sign verdicts. Your key stays in this browser: only signatures are sent. The node serves this page, so use one whose operator you trust.")}
    </p>
    <${qv} />
    <form class="fields" data-open="verifier" onSubmit=${s}>
      <label>${o("密钥文件","Key file")} <input name="file" type="file" /></label>
      <label>
        ${o("令牌文件","Token file")} <input name="file" type="file" />
        <small>${o("由节点的运营方用 tanjid token add 生成，用来读取记录。","The operator of this node makes it with tanjid token add. It lets you read records.")}</small>
      </label>
      <label>
        ${o("或粘贴两者的内容","Or paste their contents")}
        <textarea name="text" rows="3" autocomplete="off" spellcheck=${!1} placeholder="-----BEGIN PRIVATE KEY-----"></textarea>
      </label>
      <label class="check">
        <input name="keep" type="checkbox" />
        ${o("在此浏览器中保存密钥和令牌。之后能打开它的人都可以签署结论。","Keep key and token in this browser. Anyone who can open it can then sign verdicts.")}
      </label>
      <button disabled=${t}>${t?o("正在打开…","Opening…"):o("打开核查台","Open the console")}</button>
    </form>
    ${r}
  </section>`}b();var Uv=10;async function Hv(e){let t=await ht(e),{batch:n}=t.body;return{entry:t,batch:await le(`v1/activities/${n}`)}}function zv({state:e,leaves:t}){return e==="revoked"?o("后来全部收回","all revoked later"):t.length>2?o("后来收回了一部分","some revoked later"):""}async function Kv({key:e}){let{data:t}=await le(`v1/keys/${e}/commands?limit=100`),n=t.filter(({type:r,outcome:s})=>r==="activity.attest"&&s==="applied");return Promise.all(n.slice(0,Uv).map(({leaf_index:r})=>Hv(r)))}function Uf({verifier:e,version:t}){let{value:n,check:r}=F(`signed ${e.key}`,()=>Kv(e),t),s=be();return r&&r.kind!=="quorum"?c`<${dt} check=${r} />`:n?.length?c`<section>
    <h2>${o("这个密钥最近签署的结论","Latest verdicts of this key")}</h2>
    <ol class="due">
      ${n.map(({entry:{leaf:i,body:a},batch:l})=>{let d=a,m=zv(l);return c`<li data-fact data-mark="checked">
          <a href=${E("verifier",d.batch)}>${zt(d)}</a>
          <span>${ne(i.time)} <${se} is="checked" /></span>
          <small>${_(s.get(l.provider),l.provider)} · ${on(l)} · <code>${l.id}</code></small>
          ${m&&c`<span class="tag bad">${m}</span>`}
        </li>`})}
    </ol>
  </section>`:null}function Jv({verifier:e,close:t}){let{version:n}=Rr();return c`<div>
    <h1>${o("核查台","Verifier console")} · ${_(e.name,e.member)}</h1>
    <${Fp} verifier=${e} version=${n} />
    <${Vf} />
    <${rf} verifier=${e} />
    <${Cf} verifier=${e} />
    <${Uf} verifier=${e} version=${n} />
    <button class="quiet" onClick=${t}>${o("退出并清除密钥和令牌","Sign out and remove the key and token")}</button>
  </div>`}function Hf({rest:[e,t]}){let[n,r]=S(0),s=()=>r(m=>m+1),{value:i,problem:a}=F("verifier",Ff,n),l=()=>{Wf(),s()},d=i?.verifier;return c`<div class="verifier">
    ${d&&e==="samples"&&c`<${Df} verifier=${d} name=${t} />`}
    ${d&&e!=="samples"&&(e?c`<${xf} verifier=${d} id=${e} />`:c`<${Jv} verifier=${d} close=${l} />`)}
    ${i&&!d&&c`<${qf} opened=${s} />`}
    ${a&&c`<${Z} problem=${a} /><p class="buttons">
      <button onClick=${s}>${o("重试","Try again")}</button>
      <button class="quiet" onClick=${l}>${o("退出并清除密钥和令牌","Sign out and remove the key and token")}</button>
    </p>`}
    ${!i&&!a&&X()}
  </div>`}b();b();function zf({take:e}){let[t,n]=S(!1),[r,s]=S(""),i=d=>{n(!1),e(to(d))},a=()=>{n(!1),s(o("没有可用的相机，请改用照片。","No camera is available. Use a photo instead."))},l=d=>{d.preventDefault();let m=d.currentTarget,u=String(new FormData(m).get("text")).trim();u&&e(to(u)),m.reset()};return c`<div class="reader">
    <button type="button" class="quiet" onClick=${()=>n(!t)}>
      ${t?o("关闭相机","Close the camera"):o("扫描二维码","Scan the QR code")}
    </button>
    <p role="alert">${r}</p>
    ${t&&c`<${eo} take=${i} fail=${a} accepts=${Br} />`}
    <details class="opens">
      <summary>${o("粘贴二维码里的文字","Paste the text of its code")}</summary>
      <form onSubmit=${l}>
        <textarea name="text" rows="3" spellcheck=${!1} aria-label=${o("二维码里的文字","Text of the code")} placeholder="TJC1:…"></textarea>
        <button class="quiet">${o("核对","Check")}</button>
      </form>
    </details>
  </div>`}b();var Gf=({checks:e})=>e.filter(({ok:t,why:n})=>!t&&!/^an earlier check failed$|is not proven$/.test(n)),Gv={file:["无法读取：这不是回执或证书。如果是 PDF，请改用二维码的照片或截图","Not readable as a receipt or certificate. If it is a PDF, take a picture of its code"],receipt:["无法读取：这不是回执或证书","Not readable as a receipt or certificate"],figure:["验证失败：文件与账本不一致","Invalid: the file does not match the ledger"],document:["验证失败：所附文档与发布的版本不一致","Invalid: a document differs from the published one"],revocation:["已被撤销，不再有效","Revoked: no longer valid"],history:["成员签名有效，但与本站的账本历史不一致","Signed by the members, but this site's history differs"],log:["无法证明：不是这个账本签署的","Not proven: this ledger has not signed it"],path:["验证失败：与签署的内容不一致","Invalid: this is not what was signed"],leaf:["验证失败：与签署的内容不一致","Invalid: this is not what was signed"],part:["验证失败：与签署的内容不一致","Invalid: this is not what was signed"]};function Yf(e){let t=Gf(e)[0]?.kind??"";return o(...Gv[t]??["无法证明：有验证步骤未通过","Not proven: a check failed"])}var Kf={grams:["注销的减排量","Retired"],beneficiary:["受益人","Beneficiary"],purpose:["用途","Purpose"],statement:["声明","Statement"],class:["类别","Class"],time:["时间","Time"],id:["编号","ID"],tonnes:["整吨","Whole tonnes"],tonnes_exact:["吨","Tonnes"]};function Jf(e,t){let n;try{n=JSON.parse(t)}catch{return t}return e==="grams"&&/^\d+$/.test(`${n}`)?`${k(`${n}`)} g`:e==="time"&&typeof n=="number"?bl(n):n===null?o("无","nothing"):typeof n=="string"?n:t}function Yv({check:e}){let[,t,n]=/^the file says (.*), the ledger (.*)$/s.exec(e.why)??[];if(t===void 0||n===void 0){let l=yr(e);return c`<p>${o(`“${l}”未通过：${Vl(e)}`,`Failed at “${l}”: ${e.why}`)}</p>`}let r=e.name.replace(/^\//,""),s=Kf[r]?o(...Kf[r]):r,[i,a]=[Jf(r,t),Jf(r,n)];return c`<p>
    ${s}${o("：",": ")}<b>${o(`此文件写的是 ${i}，账本记的是 ${a}`,`this file says ${i}, the ledger says ${a}`)}</b>
  </p>`}var Xf=({verdict:e})=>c`<div class="alarm" role="alert">
    ${Gf(e).map(t=>c`<${Yv} check=${t} />`)}
  </div>`;var Xv=1<<20;function Qv(e){try{let t=JSON.parse(e);return t.certificate===1&&typeof t.receipt=="object"?t:null}catch{return null}}async function Zv(e){return e.type.startsWith("image/")?Zn(e):e.size<=Xv?e.text():""}var Qf=e=>"name"in e,Qs=({ok:e,leaf:t})=>e&&t?.type==="declaration.file";function ek(e){return e.standing==="invalid"?Yf(e):e.ok?o("验证通过","Genuine"):o("签名单位数量不足","Too few members have signed it yet")}function Zf({verdict:e,retirement:t,...n}){if(Qs(e))return c`<${Ad} leaf=${e.leaf} index=${e.index} ...${n} />`;if(Qf(e)){let s=ms(e);if(s)return c`<div><${us} of=${s} ...${n} /><${Ed} id=${s.id} /></div>`;let i=Vr(e);return i&&c`<${No} of=${i} ...${n} />`}if(!t)return null;let r=Tc(t,e.cosigners);return c`<${No} of=${r} standing=${Sc(e.checks)} ...${n} />`}function tk(e){let t=yn().value?.genesis,n=Gn(t?.name)&&e.verdict.receipts[0]?.checkpoint?.origin===t?.origin;return c`<${Zf} ...${e} names=${nn()} isSynthetic=${n} />`}function nk({verdict:e}){let{leaf:t}=e;if(!t)return null;let n=e.receipts.flatMap(s=>s.parts),r=[{name:o("内容","Description"),shown:yc(t.type,t.outcome),...Je},{name:o("时间","Time"),shown:ne(t.time),...Je},{name:o("公开内容","Public data"),shown:c`<pre>${JSON.stringify(t.effects,null,1)}</pre>`,...Je},...n.map(({kind:s,text:i})=>({name:s,shown:c`<pre>${i}</pre>`,...Je}))];return c`<${vr} facts=${r} proof=${{leaves:[t],isDone:!0,failed:null}} />`}function ok({name:e,verdict:t,retirement:n}){let{ok:r,checks:s,cosigners:i}=t,a=Qf(t)&&!!(t.leaf?.effects?.retirement??t.leaf?.effects?.inventory),l=n!==null||a||Qs(t),d=de()?tk:Zf;return c`<section role="status" data-verdict=${t.standing}>
    ${!Qs(t)&&c`<h2><${se} is=${r?"checked":"wrong"} /> ${ek(t)}</h2>`}
    <p class="soft">${e}</p>
    ${!r&&c`<${Xf} verdict=${t} />`}
    ${r&&(l?c`<${d} verdict=${t} retirement=${n} />`:c`<${nk} verdict=${t} />`)}
    ${r&&c`<p class="soft">${o(`截至 ${ne(Date.parse(t.time))}，签名单位：${i.join("、")}`,`As of ${ne(Date.parse(t.time))}, signed by ${i.join(", ")}`)}</p>`}
    <details class="opens">
      <summary>${o("验证步骤","Verification steps")} (${k(s.length)})</summary>
      <${Dl} checks=${[...s.filter(m=>!m.ok),...s.filter(m=>m.ok)]} />
    </details>
  </section>`}function rk({checked:e}){let t=e.filter(({verdict:n})=>!n.ok||Qs(n)&&n.leaf?.outcome!=="applied").length;return c`<p class="big" role="status" data-together>
    <${se} is=${t?"wrong":"checked"} />${" "}
    ${t?o(`${e.length} 份文件里，有 ${t} 份没有通过`,`${t} of ${e.length} files did not pass`):o(`${e.length} 份文件全部验证通过`,`All ${e.length} files are genuine`)}
  </p>`}function sk({isPinned:e,ledger:t,forget:n}){return e?c`<p>
    ${t?c`${o("按您放入的创始文件核对。请向一家成员单位核对账本编号：","Checked against the genesis file that you gave. Compare the id of this ledger with one of its members: ")}
          <code data-ledger>${t.replace(/.{8}(?!$)/g,"$& ")}</code>`:o("已按您提供的签名规则验证。请用 tanji verify 确认该规则属于本账本。","Checked against the policy that you provided. Use tanji verify to confirm that it belongs to the ledger.")}
    ${" "}<button class="plain" onClick=${n}>${o("不再使用","Remove")}</button>
  </p>`:c`<p class="soft">
      ${o("已按本浏览器保存的账本信息验证。如需使用自己的可信来源，请先选择账本的创始文件。","Checked against the ledger that this browser remembers. To use your own trusted source, choose its genesis.json first.")}
    </p>`}function eg({rest:e=[]}){let[t,n]=S([]),[r,s]=S(!1),[i,a]=S(0),[l,d]=S(""),[m,u]=S(0),{value:p}=F(`policy ${i}`,kc),f=e.join("/");z(()=>{Br(f)&&h(o("扫描的证书","Scanned certificate"),f)},[f]),z(()=>document.querySelector("[data-together], [data-verdict]")?.scrollIntoView({block:"nearest"}),[t,m]);async function h(R,M){u(0);let D=await xc(M);if(!D)return d(o("请先选择账本的创始文件。","Choose the genesis.json of the ledger first.")),!1;let I={name:R,verdict:D,retirement:Qv(M)};return n($=>[I,...$]),!0}async function g(R){d("");let M=[...R].sort(($,w)=>$.name<w.name?-1:1),D=await Promise.all(M.map(async $=>({name:$.name,text:await Zv($)}))),I=D.filter(({text:$})=>$===null||!vc($));I.length<D.length&&a($=>$+1);for(let{name:$,text:w}of I)if(w===null)d(o("未识别到二维码，请靠近后重拍。","No QR code was found in this photo. Try a closer shot."));else if(!await h($,to(w)))return;u(I.filter(({text:$})=>$!==null).length)}let y=R=>{R.preventDefault(),s(!1),g(R.dataTransfer?.files??[])},C=R=>{R.preventDefault(),s(!0)},T=()=>{je("policy",null),a(R=>R+1)};return c`<article>
    <h1>${o("证书验真","Verify a certificate")}</h1>
    ${m>1&&c`<${rk} checked=${t.slice(0,m)} />`}
    ${t.map((R,M)=>c`<${ok} key=${t.length-M} ...${R} />`)}
    <section>
      <div class="drop ${r?"over":""}" onDrop=${y} onDragOver=${C} onDragLeave=${()=>s(!1)}>
        <label>
          <span class="button">${o("选择照片或文件","Choose a photo or a file")}</span>
          <input
            type="file"
            multiple
            onChange=${R=>{g(R.currentTarget.files??[])}}
          />
        </label>
        <p class="soft">
          ${o("拍摄证书上的二维码即可验证。照片不会上传，离线也可使用。","A photo of its code is enough. It does not leave this device, and no network is needed.")}
        </p>
      </div>
      <${zf} take=${R=>{h(o("证书","Certificate"),R)}} />
      <p role="alert">${l}</p>
      ${p&&c`<${sk} ...${p} forget=${T} />`}
    </section>
  </article>`}b();var tg=6e4,ik=3*tg;function ak(){let[e,t]=S(0);return z(()=>{let n=setInterval(()=>t(r=>r+1),tg);return()=>clearInterval(n)},[]),e}function lk(e){let t=gn(0),n=gn(null);return e&&e!==n.current&&([n.current,t.current]=[e,Date.now()]),t.current}function ck(e,t,n){let{before:r,figure:s,unit:i,after:a,how:l}=si(e,t);return[`${r} ${s} ${i} ${a}${o("。",".")}`,l,ri(t.grams,n)].join(o(""," ")).trim()}function dk({version:e,answeredAt:t}){let n=Ot("name",yn(e).value)?.genesis.name;return c`<div class="head">
    <p class="soft">${[_(n),t&&Se(t)].filter(Boolean).join(" · ")}</p>
    ${Gn(n)&&c`<${Xn} />`}
  </div>`}function mk({story:e,month:t,most:n,scale:r}){let s=si(e,t),{before:i,figure:a,unit:l,after:d,how:m}=s;return c`<div class="told">
      <h1 class="finding" data-fact data-mark=${e.is}>
        ${i}<br />
        <b style=${{"--em":Jl(s)}}>${a}<span>${l}</span></b> ${d}
      </h1>
      <p class="big">${ri(t.grams,r)}</p>
      ${m&&c`<p>${m}</p>`}
    </div>
    <${Yl} story=${e} most=${n} scale=${r} steepness=${4} />`}function uk({shown:e,is:t,answeredAt:n}){let{value:r}=yn(e?.version),s=e?.story.signed,i=(s?.signers??r?.checkpoint.cosigners??[]).length;if(t==="wrong")return c`<p class="fault" role="alert">✗ ${o("核对没有通过，请不要相信这些数字。","The check failed. Do not rely on these figures.")}</p>`;let a=n>0&&Date.now()-n>ik;return c`<div role="status">
    ${e&&c`<p><small>${Gl(e.story)} ${Wl(e.scale)}</small></p>`}
    ${t==="checked"&&c`<p>
      <b>✓</b> ${i>1?o(`${i} 家单位已独立复算并签名。`,`${i} organisations independently recomputed and signed the ledger.`):s?o("仅一家单位复算并签名。","Only one organisation recomputed and signed the ledger."):o("本设备已核对全部账本记录。","This screen has checked the whole ledger itself.")}
    </p>`}
    ${e&&c`<p class="soft" lang=${lt()==="zh"?"en":"zh"}>
      ${hl(()=>ck(e.story,e.month,e.scale))}
    </p>`}
    ${a&&c`<p data-old>${o(`网络已断开，数据截至 ${ne(n)}。`,`Offline. These figures are from ${ne(n)}.`)}</p>`}
  </div>`}var ng=()=>c`<div class="told" role="status" data-unanswered>
    <h1 class="big">${o("暂时无法读取账本","The ledger is unavailable")}</h1>
    <p>${o("每分钟自动重试。","This screen tries again every minute.")}</p>
  </div>`;function pk({version:e}){let{story:t,sums:n,answer:r,problem:s}=rc(null,e),i=lk(r),a=de(),l=Fl(t?.place||"CN",{version:e,documents:n.books?.documents??null}),d=t?.months.reduce((p,{grams:f})=>f>p?f:p,0n)??0n,m=Bl(d,l&&l.is!=="wrong"?l:null),u=t?.month&&l!==void 0?{version:e,story:t,month:t.month,most:d,scale:m}:null;return z(()=>{document.documentElement.lang=lt(),n.left&&n.begin()}),c`<main class="townhall" id="page" tabindex="-1">
    <${dk} version=${e} answeredAt=${i} />
    ${u&&c`<${mk} ...${u} />`}
    ${t&&!t.month&&c`<${zl} /><${Kl} />`}
    ${t?.month&&!u&&X()}
    ${!t&&(s||n.failed?c`<${ng} />`:X())}
    <div class="foot">
      <${uk} shown=${u} is=${t?.is??(n.failed?"wrong":"waiting")} answeredAt=${i} />
      <p>
        ${o("手机扫码验证","Scan to verify")}<br />
        <small>${a.replace(/^https?:\/\/|\/$/g,"")}</small>
      </p>
      <${ut} text=${a} title=${a} />
    </div>
  </main>`}function og(){let e=ak(),[t,n]=wl();return z(()=>n(),[e]),t?c`<main class="townhall" id="page" tabindex="-1"><${ng} /></main>`:c`<${pk} version=${e} />`}export{_c as board,Dc as certificate,ad as company,_d as declarations,um as inventories,ym as inventory,Em as report,cp as shop,Hf as verifier,eg as verify,og as wall};
