if (location.hash.startsWith('#/wallet')) for (const name of ["part-OW2QVAS4.js","part-5PXJPPVO.js","part-4QYLIRQW.js","part-2QIFQZ6P.js","part-RVM2YCZA.js","part-ZECA33DH.js","part-7SYGCKQX.js"])
  document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href: 'pages/' + name }));
