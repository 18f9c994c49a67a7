if (location.hash.startsWith('#/wallet')) for (const name of ["part-FEMIA27M.js","part-SNSWN7SK.js","part-73YCN37L.js","part-WYHMIH7T.js","part-GHZVV3OB.js","part-M7QLZD6Z.js","part-56C7VCST.js"])
  document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href: 'pages/' + name }));
