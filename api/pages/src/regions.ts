// Names of regions. The ledger knows only their codes (GB/T 2260, or ISO 3166).
import { say } from './text.js';

const provinces =
  '11 北京 Beijing,12 天津 Tianjin,13 河北 Hebei,14 山西 Shanxi,15 内蒙古 Inner Mongolia,21 辽宁 Liaoning,' +
  '22 吉林 Jilin,23 黑龙江 Heilongjiang,31 上海 Shanghai,32 江苏 Jiangsu,33 浙江 Zhejiang,34 安徽 Anhui,' +
  '35 福建 Fujian,36 江西 Jiangxi,37 山东 Shandong,41 河南 Henan,42 湖北 Hubei,43 湖南 Hunan,' +
  '44 广东 Guangdong,45 广西 Guangxi,46 海南 Hainan,50 重庆 Chongqing,51 四川 Sichuan,52 贵州 Guizhou,' +
  '53 云南 Yunnan,54 西藏 Tibet,61 陕西 Shaanxi,62 甘肃 Gansu,63 青海 Qinghai,64 宁夏 Ningxia,' +
  '65 新疆 Xinjiang,71 台湾 Taiwan,81 香港 Hong Kong,82 澳门 Macao';

const cities =
  '1301 石家庄 Shijiazhuang,1401 太原 Taiyuan,1501 呼和浩特 Hohhot,2101 沈阳 Shenyang,2102 大连 Dalian,' +
  '2201 长春 Changchun,2301 哈尔滨 Harbin,3201 南京 Nanjing,3202 无锡 Wuxi,3205 苏州 Suzhou,' +
  '3301 杭州 Hangzhou,3302 宁波 Ningbo,3303 温州 Wenzhou,3401 合肥 Hefei,3501 福州 Fuzhou,3502 厦门 Xiamen,' +
  '3601 南昌 Nanchang,3701 济南 Jinan,3702 青岛 Qingdao,4101 郑州 Zhengzhou,4201 武汉 Wuhan,' +
  '4301 长沙 Changsha,4401 广州 Guangzhou,4403 深圳 Shenzhen,4404 珠海 Zhuhai,4406 佛山 Foshan,' +
  '4413 惠州 Huizhou,4419 东莞 Dongguan,4420 中山 Zhongshan,4501 南宁 Nanning,4601 海口 Haikou,' +
  "4602 三亚 Sanya,5101 成都 Chengdu,5201 贵阳 Guiyang,5301 昆明 Kunming,5401 拉萨 Lhasa,6101 西安 Xi'an," +
  '6201 兰州 Lanzhou,6301 西宁 Xining,6401 银川 Yinchuan,6501 乌鲁木齐 Ürümqi';

const districts =
  "440303 罗湖 Luohu,440304 福田 Futian,440305 南山 Nanshan,440306 宝安 Bao'an,440307 龙岗 Longgang," +
  '440308 盐田 Yantian,440309 龙华 Longhua,440310 坪山 Pingshan,440311 光明 Guangming';

const names = new Map(
  [provinces, cities, districts]
    .join()
    .split(',')
    .map((line) => {
      const [code = '', zh = '', ...en] = line.split(' ');
      return [code.padEnd(6, '0'), { zh, en: en.join(' ') }];
    }),
);

// Districts as they lie on a map, five beside each other.
const maps: { [city: string]: string[] } = {
  '440300': [
    ...['440306', '440311', '440309', '440307', '440310'],
    ...['', '440305', '440304', '440303', '440308'],
  ],
};

/** The districts of a city in a grid of five columns, with empty places. Null for cities without a map here. */
export const mapOf = (city: string): string[] | null => maps[city] ?? null;

/** The smallest region that has all of these: a city, a province, or China. Empty if there is none. */
export function regionOver(codes: string[]): string {
  const [first = '', ...others] = codes.filter(Boolean);
  const larger = /^\d{6}$/.test(first)
    ? [`${first.slice(0, 4)}00`, `${first.slice(0, 2)}0000`, 'CN']
    : [first];
  return larger.find((region) => others.every((code) => isWithin(code, region))) ?? '';
}

/** The name, or the code with its province if the region has no name here. */
export function regionName(code: string): string {
  const name = names.get(code);
  if (name) return say(name.zh, name.en);
  const province = /^\d{6}$/.test(code) && names.get(`${code.slice(0, 2)}0000`);
  if (province) return `${say(province.zh, province.en)} ${code}`;
  return code === 'CN' ? say('全国', 'China') : code;
}

/** The code of a region that somebody has typed, such as 深圳 or Shenzhen. Other texts stay. */
export function codeOfRegion(typed: string): string {
  const wanted = typed.replace(/[省市区]$/, '').toLowerCase();
  const found = [...names].find(([, { zh, en }]) => zh === wanted || en.toLowerCase() === wanted);
  return found?.[0] ?? typed;
}

/** Whether a region is the other one or a part of it, as the ledger sees it. */
export function isWithin(code: string, region: string): boolean {
  if (!code || !region) return code === region;
  return region === 'CN'
    ? /^(CN|\d{6})$/.test(code)
    : code.startsWith(region.replace(/(00)+$/, ''));
}

/** The largest of these regions that has the other one. A city can stand beside its districts. */
export const largestWith = (code: string, regions: string[]): string => {
  const around = regions.filter((region) => isWithin(code, region));
  return around.find((region) => around.every((each) => isWithin(each, region))) ?? code;
};
