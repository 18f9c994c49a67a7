if (location.hash.startsWith('#/wallet')) for (const name of ["part-RMYXO6KQ.js","part-BQGKTDMH.js","part-TT3XEREF.js","part-YDYZ3FAP.js","part-HLKCRDCO.js","part-LYEIKHSS.js","part-WTQDLYBG.js"])
  document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href: 'pages/' + name }));
