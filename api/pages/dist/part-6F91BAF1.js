if (location.hash.startsWith('#/wallet')) for (const name of ["part-IR53GEKR.js","part-MSCFMMYW.js","part-ZOXD2H7P.js","part-RBU272CG.js","part-DZ3DD6XM.js","part-VH5EKAYV.js","part-ITINIGV7.js"])
  document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href: 'pages/' + name }));
