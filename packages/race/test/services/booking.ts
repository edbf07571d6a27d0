import { race } from '../../src/race.ts'

/** Lets two guests book the last room by one route of the booking service. */
export function book(route, file = {}, options = {}) {
  return race(
    {
      directory: import.meta.dirname,
      start: `"${process.execPath}" booking-service.ts`,
      schema: 'booking.sql',
      requests: [`POST /${route}/张三`, `POST /${route}/李四`],
      invariant: 'select free + (select count(*) from bookings) = 1 from room',
      settleMs: 500,
      ...file,
    },
    { replays: 2, ...options },
  )
}
