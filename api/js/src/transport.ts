// How the kit talks HTTP: one small function, which every surrounding can provide.

export interface Answer {
  status: number;
  /** The header `Date`, with which the wallet corrects a wrong clock. */
  date?: string | null | undefined;
  body: string;
}

export type Request = (
  method: 'GET' | 'POST',
  url: string,
  headers: { [name: string]: string },
  body?: string,
) => Promise<Answer>;

interface Response {
  status: number;
  headers: { get(name: string): string | null };
  text(): Promise<string>;
}

type Fetch = (
  url: string,
  options: { method: string; headers: { [name: string]: string }; body?: string | null },
) => Promise<Response>;

/** For browsers and Node.js: `overFetch(fetch)`. */
export const overFetch =
  (fetch: Fetch): Request =>
  async (method, url, headers, body) => {
    const response = await fetch(url, { method, headers, body: body || null });
    return {
      status: response.status,
      date: response.headers.get('date'),
      body: await response.text(),
    };
  };

/** What the hosts of mini-programs answer. They differ in the names. */
interface HostAnswer {
  statusCode?: number;
  status?: number;
  header?: { [name: string]: string };
  headers?: { [name: string]: string };
  data?: unknown;
  errMsg?: string;
}

type HostRequest = (options: {
  url: string;
  method: 'GET' | 'POST';
  header: { [name: string]: string };
  headers: { [name: string]: string };
  data?: string;
  dataType: 'text';
  responseType: 'text';
  success(answer: HostAnswer): void;
  fail(answer: HostAnswer): void;
}) => unknown;

/** For mini-programs: `overHost(wx.request)`, `my.request`, `uni.request` or `Taro.request`. */
export const overHost =
  (request: HostRequest): Request =>
  (method, url, headers, body) =>
    new Promise((resolve, reject) => {
      const success = ({
        statusCode,
        status = statusCode,
        header,
        headers: all,
        data,
      }: HostAnswer) => {
        const received = header || all || {};
        const date = received.Date || received.date;
        resolve({ status: status || 0, date, body: String(data) });
      };
      // Alipay calls `fail` also for a refusal of the server, and its status may be missing.
      const fail = (answer: HostAnswer) =>
        answer.data
          ? success({ ...answer, status: answer.status || 400 })
          : reject(JSON.stringify(answer));
      const options = { url, method, header: headers, headers, success, fail };
      const text = { dataType: 'text', responseType: 'text' } as const;
      request({ ...options, ...text, ...(body === undefined ? {} : { data: body }) });
    });
