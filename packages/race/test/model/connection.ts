/** A connection through a proxy, which sends the released commands one at a time. It implements `Connection`. */
export class Connection {
  queue = []
  isOpening = false
  hasSessionLock = false
  isInTransaction = false
  isClosed = false
  #link

  /** `link` is the proxy's listener, and has the `servers`. */
  constructor(store, threadId, link) {
    this.store = store
    this.threadId = store === 'mysql' ? threadId : undefined
    this.#link = link
  }

  /** Resolves with the result, or with an error. `execute` resolves with that and the reply. */
  send({ statement, isBlocking = false, queueRead }, execute) {
    if (this.isClosed) return Promise.resolve(new Error('Connection lost'))
    const { promise, resolve } = Promise.withResolvers()
    const command = { statement, isBlocking, execute, resolve, connection: this, state: 'held' }
    command.release = (fault) => {
      if (command.state !== 'held') return
      Object.assign(command, { state: 'released', fault })
      void this.#advance()
    }
    const answer = (result, reply) => () => {
      if (command.state === 'held') command.execute = async () => ({ result, reply })
      command.release()
    }
    command.queueRead = queueRead && { ...queueRead, answerEmpty: answer(null, { type: 'nil' }) }
    if (this.store === 'mysql')
      command.releaseAsEmpty = statement.shape.startsWith('select')
        ? answer([], { type: 'rows', count: 0, first: [] })
        : answer(0, { type: 'changed', count: 0 })
    this.queue.push(command)
    this.#link.onCommand(command)
    return promise
  }

  cut() {
    if (this.isClosed) return
    Object.assign(this, { isClosed: true, isInTransaction: false })
    this.#link.servers.onClose(this)
    for (const command of this.queue.splice(0)) {
      command.reply ??= { type: 'closed' }
      this.#finish(command, new Error('Connection lost'))
    }
    this.#link.onClose(this)
  }

  async #advance() {
    const [head] = this.queue
    if (head?.state !== 'released') return
    head.state = 'sent'
    const { result, reply } = await head.execute()
    if (this.isClosed) return
    head.reply = reply
    if (head.fault === 'lost-reply') return this.cut()
    this.isInTransaction = this.#link.servers.database.transactions.has(this)
    this.#finish(this.queue.shift(), result)
    await this.#advance()
  }

  #finish(command, result) {
    command.state = 'done'
    this.#link.onDone(command)
    command.resolve(result)
  }
}
