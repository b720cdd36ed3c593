module example

go 1.18

require clio v0.7.0

replace clio => ../../../go
