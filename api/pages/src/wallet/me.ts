// The Me tab: the holder's lists, linked cards, groups, devices, privacy and display settings.
import { icon } from '../parts/icons.js';
import { to } from '../route.js';
import { say } from '../text.js';
import { nextTheme, themeName } from '../theme.js';
import { type View, html, useState } from '../view.js';
import { Download } from './download.js';
import { sayPlainly } from './elder.js';
import { Erase } from './erase.js';
import { LanguageButton, Row, Screen, head } from './layout.js';
import { LinkedCards } from './links.js';
import { PoolingRow } from './pooling.js';
import { useOffice } from './service.js';
import { type Shown, isKept } from './session.js';
import { windowsLit } from './words.js';

export function Me(shown: Shown): View {
  const {
    overview: { me, street, obstacles },
    redraw,
  } = shown;
  const [isErasing, setErasing] = useState(false);
  const [isDownloading, setDownloading] = useState(false);
  const hasOffice = useOffice(shown);
  const recolour = (): void => {
    nextTheme();
    redraw();
  };
  const foot = html`<p class="w-links">
    <a href=${to('')}>${say('全市数据', 'City figures')}</a>
    <${LanguageButton} redraw=${redraw} />
    <button class="plain" onClick=${recolour}>${say('外观：', 'Theme: ')}${themeName()}</button>
  </p>`;
  return html`<${Screen} title=${say('我的', 'Me')} foot=${foot}>
    <div class="w-profile">
      <svg viewBox="0 0 56 56" aria-hidden="true">
        <path class="w-front" d="M14 56V22h-3L28 8l17 14h-3v34z" />
        <path class="w-lit" d="M18 26h8v9h-8zM18 39h8v9h-8zM30 39h8v9h-8z" />
      </svg>
      <div>
        <h1>${say('我的碳账户', 'My carbon account')}</h1>
        <small>${windowsLit(street.lit)}</small>
      </div>
    </div>
    <p class="w-shortcuts">
      <a href=${to('wallet', 'history')}>${icon('list')}${say('明细', 'Activity')}</a>
      <a href=${to('wallet', 'orders')}>${icon('gift')}${say('我的兑换', 'My orders')}</a>
      <a data-advanced href=${to('wallet', 'history', 'gifts')}>
        ${icon('heart')}
        ${say('我的证书', 'Certificates')}
      </a>
    </p>
    ${me && html`<${LinkedCards} ...${shown} />`}
    <${Row}
      lead=${icon('bike')}
      data-advanced
      href=${to('wallet', 'actions')}
      title=${say('低碳行为能减多少', 'What each action saves')}
    />
    ${head(say('账户', 'Account'))}
    ${me && html`<${Row}
      lead=${icon('home')}
      data-advanced
      href=${to('wallet', 'groups')}
      title=${say('我的小组', 'Groups')}
      detail=${me.groups.map(({ name }) => name).join(' · ')}
    />`}
    <${Row}
      lead=${icon('phone')}
      href=${to('wallet', 'devices')}
      title=${say('我的设备', 'Devices')}
      detail=${isKept()
        ? say('添加、挂失或退出登录', 'Add one, report one lost, or sign out')
        : sayPlainly(
            '密钥未保存，关闭页面后需重新登录',
            'Your key is not stored: closing the page signs you out',
          )}
    />
    ${!obstacles.rekey && html`<${Row}
      lead=${icon('out')}
      data-advanced
      href=${to('wallet', 'apps')}
      title=${say('在其他应用中使用', 'Use in another app')}
    />`}
    ${me && html`<div data-advanced><${PoolingRow} ...${shown} /></div>`}
    ${hasOffice && html`<${Row}
      lead=${icon('chat')}
      href=${to('wallet', 'help')}
      title=${say('帮助与反馈', 'Help')}
    />`}
    ${head(say('隐私与数据', 'Privacy and data'))}
    <${Row}
      lead=${icon('eye')}
      href=${to('wallet', 'readers')}
      title=${say('谁看过我的数据', 'Who has read my data')}
    />
    <${Row}
      lead=${icon('down')}
      onClick=${() => setDownloading(true)}
      title=${say('下载我的数据', 'Download my data')}
    />
    <${Row}
      lead=${icon('bin')}
      data-erase
      onClick=${() => setErasing(true)}
      title=${say('删除我的行为数据', 'Delete my activity data')}
    />
    ${me && html`<${Row}
      lead=${icon('lock')}
      href=${to('wallet', 'policy')}
      title=${say('隐私政策', 'Privacy policy')}
    />`}
    <${Row}
      lead=${icon('stop')}
      href=${to('wallet', 'close')}
      title=${say('注销账号', 'Close my account')}
    />
    ${isDownloading && html`<${Download} ...${shown} close=${() => setDownloading(false)} />`}
    ${isErasing && html`<${Erase} ...${shown} close=${() => setErasing(false)} />`}
  <//>`;
}
