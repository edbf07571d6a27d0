/** The page to buy from, in English and Chinese. */
export const page = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>Flash sale</title>
<style>
  :root { color-scheme: light dark; font: 17px/1.5 system-ui, sans-serif }
  body { max-width: 30rem; margin: 2rem auto; padding: 0 1rem }
  form { display: flex; flex-wrap: wrap; gap: .75rem; align-items: center }
  input, button { font: inherit; min-height: 2.75rem; box-sizing: border-box }
  input { width: 6rem; margin-left: .5rem; padding: 0 .5rem }
  button { padding: 0 1.25rem }
  #answer { min-height: 3rem; font-weight: 600; overflow-wrap: anywhere }
  table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums }
  caption { text-align: left; font-weight: 600 }
  th, td { padding: .25rem 0; text-align: left; border-bottom: 1px solid #8884 }
</style>
<h1 data-text="title"></h1>
<p id="left"></p>
<form>
  <label><span data-text="buyer"></span><input type="number" min="1" max="1000000" value="1" required></label>
  <button data-text="buy"></button>
</form>
<p id="answer" role="status"></p>
<table>
  <caption data-text="latest"></caption>
  <thead><tr><th data-text="order"><th data-text="buyer"></thead>
  <tbody></tbody>
</table>
<script type="module">
  const texts = {
    en: {
      title: 'Flash sale', buyer: 'Buyer', buy: 'Buy one tea', latest: 'Latest orders', order: 'Order',
      left: 'A tea costs 30, and each buyer starts with 100. In stock: %.',
      placed: 'Order % is placed.',
      'in-doubt': 'The outcome of order % is not known yet. Try again to find out: you will be charged only once.',
      'sold-out': 'Sold out.',
      'no-money': 'This buyer cannot pay.',
      failed: 'This attempt failed. Please try again: you will be charged only once.',
      silent: 'The shop did not respond. Please try again: you will be charged only once.',
    },
    zh: {
      title: '秒杀', buyer: '买家', buy: '购买一份茶叶', latest: '最新订单', order: '订单',
      left: '每份茶叶 30 元，每位买家的初始余额为 100 元。剩余库存：%。',
      placed: '订单 % 已提交成功。',
      'in-doubt': '订单 % 的结果暂时未知。重试即可确认结果，不会重复扣款。',
      'sold-out': '已售罄。',
      'no-money': '该买家余额不足。',
      failed: '本次下单失败。请重试，不会重复扣款。',
      silent: '商店没有响应。请重试，不会重复扣款。',
    },
  }
  const language = navigator.language.startsWith('zh') ? 'zh' : 'en'
  const say = (key, value) => (texts[language][key] ?? texts[language].failed).replace('%', value)
  const find = (selector) => document.querySelector(selector)
  document.documentElement.lang = language
  document.title = say('title')
  for (const one of document.querySelectorAll('[data-text]')) one.textContent = say(one.dataset.text)

  const read = (path) => fetch(path).then((response) => response.ok ? response.json() : undefined).catch(() => undefined)
  async function refresh() {
    const [stock, orders] = await Promise.all([read('/stock'), read('/orders')])
    find('#left').textContent = say('left', stock?.left ?? '?')
    if (orders !== undefined) find('tbody').replaceChildren()
    for (const { id, buyer } of orders ?? []) {
      const row = find('tbody').insertRow()
      for (const value of [id, buyer]) row.insertCell().textContent = value
    }
  }

  find('form').addEventListener('submit', async (event) => {
    event.preventDefault()
    find('button').disabled = true
    const buyer = find('input').valueAsNumber
    // The key lasts until the order is placed, also through a reload, so that a retry cannot buy twice.
    const slot = 'key of ' + buyer
    sessionStorage[slot] ??= crypto.getRandomValues(new Uint32Array(4)).join('-')
    const body = JSON.stringify({ buyer })
    const headers = { 'content-type': 'application/json', 'idempotency-key': sessionStorage[slot] }
    const answer = await fetch('/orders', { method: 'POST', headers, body }).then((response) => response.json()).catch(() => ({}))
    if (answer.is === 'placed') sessionStorage.removeItem(slot)
    find('#answer').textContent = say(answer.reason ?? answer.is ?? 'silent', answer.order)
    find('button').disabled = false
    await refresh()
  })
  for (;;) {
    await refresh()
    await new Promise((resolve) => setTimeout(resolve, 2000))
  }
</script>
`
