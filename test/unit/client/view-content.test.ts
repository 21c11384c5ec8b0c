/** A tree view is redrawn only when it has something new to show. */
import { expect, it, vi } from 'vitest'
import { createViewContent } from '../../../client/src/view-content.ts'

async function showView() {
  const host = { isVisible: vi.fn(() => true), load: vi.fn(async () => ['db1 up']), redraw: vi.fn() }
  const content = createViewContent(host)
  await content.get()
  const delayLoad = () => {
    let finish = (_rows: string[]) => {}
    const rows = new Promise<string[]>(resolve => {
      finish = resolve
    })
    host.load.mockReturnValueOnce(rows)
    return finish
  }
  return { host, content, delayLoad }
}

it('keeps the rows when an analysis changes nothing', async () => {
  const { host, content } = await showView()
  await content.update()
  expect(host.load).toHaveBeenCalledTimes(2)
  expect(host.redraw).not.toHaveBeenCalled()
})

it('keeps the rows until the new ones have arrived', async () => {
  const { host, content, delayLoad } = await showView()
  const finish = delayLoad()
  const updated = content.update()
  expect(await content.get()).toEqual(['db1 up'])
  expect(host.redraw).not.toHaveBeenCalled()
  finish(['db1 down'])
  await updated
  expect(host.redraw).toHaveBeenCalledOnce()
  expect(await content.get()).toEqual(['db1 down'])
})

it.each([true, false])('ignores an answer that a later update overtook (visible: %s)', async isVisible => {
  const { host, content, delayLoad } = await showView()
  const finish = delayLoad()
  const late = content.update()
  host.isVisible.mockReturnValue(isVisible)
  host.load.mockResolvedValue(['db1 down'])
  await content.update()
  finish(['db1 joining'])
  await late
  expect(await content.get()).toEqual(['db1 down'])
})

it('loads nothing while hidden, and is current when shown', async () => {
  const { host, content } = await showView()
  host.isVisible.mockReturnValue(false)
  host.load.mockClear().mockResolvedValue(['db1 down'])
  await content.update()
  await content.update()
  expect(host.load).not.toHaveBeenCalled()
  expect(host.redraw).toHaveBeenCalledOnce()
  expect(await content.get()).toEqual(['db1 down'])
})

it('drops the old rows when loading fails, and recovers', async () => {
  const { host, content } = await showView()
  host.load.mockRejectedValueOnce(new Error('stopped'))
  await content.update()
  await expect(content.get()).rejects.toThrow('stopped')
  await content.update()
  expect(await content.get()).toEqual(['db1 up'])
  expect(host.redraw).toHaveBeenCalledTimes(2)
})
