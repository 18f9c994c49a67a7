// Where people begin who work with the ledger.
import { isSaved, nodeAddress } from '../node.js';
import { to } from '../route.js';
import { say } from '../text.js';
import { type View, html } from '../view.js';

interface Way {
  who: string;
  what: string;
  link: string;
  title: string;
}

const ways = (): Way[] => [
  {
    who: say('商户', 'Shops'),
    what: say(
      '在收银台核销顾客兑换的权益，需要收银台密钥。',
      "Redeem customers' rewards at the till. Requires a till key.",
    ),
    link: to('shop'),
    title: say('打开收银台', 'Open the till'),
  },
  {
    who: say('核查机构', 'Verifiers'),
    what: say(
      '抽样核查各批次并签署结论，需要核查机构密钥。',
      'Review a sample of each batch and sign a verdict. Requires a verifier key.',
    ),
    link: to('verifier'),
    title: say('打开核查台', 'Open the verifier console'),
  },
  {
    who: say('钱包和小程序的开发者', 'Developers of wallets and apps'),
    what: say(
      '本站的数据查询和积分兑换均提供 API。',
      'All data and redemptions on these pages are available through the API.',
    ),
    link: `${nodeAddress()}pages/api.html`,
    title: say('查看接口文档', 'Read the API reference'),
  },
  {
    who: say('主管部门', 'Environment bureaus'),
    what: say(
      '月报、季报和年报，可打印或导出 Excel。',
      'Monthly, quarterly and annual reports, to print or export as XLSX.',
    ),
    link: to('report'),
    title: say('查看运行报告', 'Open the report'),
  },
  {
    who: say('市政大厅、展厅', 'Town halls'),
    what: say(
      '数据大屏自动更新，访客可用手机扫码验证。',
      'A large-screen display that updates automatically. Visitors verify it with their phones.',
    ),
    link: to('wall'),
    title: say('打开大屏', 'Open the wall'),
  },
  {
    who: say('独立验证', 'Independent verification'),
    what: say(
      '下载离线版并在本机打开，无需信任任何网站即可验证。',
      'Keep these pages as a file on your own disk. Then you need not trust any site.',
    ),
    link: isSaved ? to('verify') : 'pages/tanji.html',
    title: isSaved
      ? say('验证文件', 'Check a file')
      : say('下载离线版', 'Download the offline version'),
  },
];

export default function Work(): View {
  return html`<article>
    <h1>${say('合作方入口', 'For shops, verifiers and developers')}</h1>
    ${ways().map(
      ({ who, what, link, title }) => html`<div class="card">
        <h2>${who}</h2>
        <p>${what}</p>
        <p><a href=${link}>${title}</a></p>
      </div>`,
    )}
  </article>`;
}
